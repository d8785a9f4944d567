package input

import (
	"bufio"
	"compress/flate"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"nines/experiments/internal/importer/spans"
)

const (
	// RatioMax is the highest compression ratio accepted, as a guard against gzip bombs. Real traces reach about 50,
	// because their IDs are random. The format allows about 1,000.
	RatioMax = 250
	// creditMax is the capacity of the token bucket that enforces RatioMax. The cap means that a bomb is detected just
	// as quickly after a long, harmless prefix.
	creditMax = 4 << 20
	// readMax keeps one read far below creditMax, which a file of any ratio could otherwise exceed.
	readMax   = 256 << 10
	layersMax = 2 // a download may compress a compressed file again
	gzipMagic = "\x1f\x8b"
)

var errBomb = fmt.Errorf("%w: it unpacks to more than %d times its size; if it really holds traces or manifests, unpack it with gunzip first",
	spans.ErrLimit, RatioMax)

// unpacked reads the content of a file, decompressing it if necessary.
type unpacked struct {
	content     io.Reader
	credit      int   // token bucket: each stored byte adds RatioMax, and each content byte takes one
	isTruncated bool  // the file is truncated, but the content so far is valid
	err         error // the content cannot be trusted
}

// countingReader is a reader that reports the size of each read.
type countingReader struct {
	io.Reader
	count func(n int)
}

func (c countingReader) Read(p []byte) (int, error) {
	n, err := c.Reader.Read(p)
	c.count(n)
	return n, err
}

// unpack removes up to layersMax layers of gzip. The result is non-nil even after an error.
func unpack(r io.Reader) (*unpacked, error) {
	u := &unpacked{credit: creditMax}
	u.content = countingReader{r, func(n int) { u.credit = min(u.credit+RatioMax*n, creditMax) }}
	for range layersMax {
		in := bufio.NewReader(u.content)
		magic, err := in.Peek(2)
		u.content = in
		if string(magic) != gzipMagic {
			u.fail(err)
			break
		}
		if u.content, err = gzip.NewReader(in); err != nil {
			u.fail(err)
			return u, err
		}
	}
	return u, u.err
}

// Read implements io.Reader. Errors are sticky, and truncation is reported as io.EOF with isTruncated set.
func (u *unpacked) Read(p []byte) (n int, err error) {
	if u.err == nil && !u.isTruncated {
		n, err = u.content.Read(p[:min(len(p), readMax)])
		if u.credit -= n; u.credit < 0 {
			err = errBomb
		}
		u.fail(err)
	}
	switch {
	case u.err != nil:
		return 0, u.err
	case u.isTruncated:
		return n, io.EOF
	}
	return n, err
}

// fail records what an error means for the content.
func (u *unpacked) fail(err error) {
	_, isCorrupt := errors.AsType[flate.CorruptInputError](err)
	path, hasPath := errors.AsType[*fs.PathError](err)
	switch {
	case err == nil || err == io.EOF:
	case err == io.ErrUnexpectedEOF:
		u.isTruncated = true
	case isCorrupt, err == gzip.ErrChecksum, err == gzip.ErrHeader:
		u.err = errors.New("the gzip file is damaged; copy or export it again")
	case hasPath:
		u.err = path.Err
	default:
		u.err = err
	}
}
