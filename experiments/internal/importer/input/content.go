package input

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"

	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/manifests"
	"nines/experiments/internal/importer/spans"
	"nines/sim/charset"
)

const (
	headSize       = 64 << 10 // how much of a file decides what it is
	binaryHeadSize = 512      // the header of a tar archive, which has the latest of the binarySigns
)

// foreign is the error for a file that shows no sign of being traces or manifests.
type foreign struct{ error }

func (f foreign) Unwrap() error { return f.error }

// sign shows by the first bytes of a file that it cannot be used.
type sign struct {
	pattern *regexp.Regexp
	advice  string
}

// A pattern sees a byte that is not UTF-8 as U+FFFD.
var (
	binarySigns = []sign{
		{regexp.MustCompile(`^PK\x03\x04`), "a zip archive; unpack it, and name the directory"},
		{regexp.MustCompile(`^[^\x00]+\x00(?s:.*)\x00ustar[\x00 ]`), "a tar archive; unpack it, and name the directory"},
		{regexp.MustCompile(`(?s)^(\x00...)?\(\x{FFFD}/\x{FFFD}`), "compressed with zstd; unpack it with zstd -d, or export it without compression"},
		{regexp.MustCompile(`^(BZh\d1AY|\x{FFFD}7zXZ)`), "compressed with bzip2 or xz; unpack it first"},
		{regexp.MustCompile(`(?s)^(\x00...)?\n.{1,4}\n.{1,3}\n.\n[\x01-\x1f][a-z]`), "binary OTLP (protobuf); export it as JSON, for example with format: json in the collector's file exporter"},
	}
	textSigns = []sign{
		{regexp.MustCompile(`^\s*$`), "empty; check the command that wrote it"},
		{regexp.MustCompile(`(?i)^\s*<(!doctype html|html|head|body)`), "a web page, perhaps a login or an error; export the traces again, as JSON"},
		{regexp.MustCompile(`[\x00-\x08]`), "binary; traces must be JSON, and manifests YAML or JSON"},
		{regexp.MustCompile(`(?m)^(systems:|\{\s*"systems"\s*:)`), "a scenario of nines; give it to nines run, or lay it over an import with --with"},
	}
	manifestMark = regexp.MustCompile(`(?m)(^|[{,-])\s*["']?apiVersion["']?\s*:`)
	composeMark  = regexp.MustCompile(`(?m)^services:|[{,]\s*"?services"?\s*:\s*\{`)
	traceMark    = regexp.MustCompile(`"(trace_?[iI][dD]|resource_?[sS]pans|batches)"\s*:`)
)

// damagedTraces is the error for a file of traces that cannot be read.
type damagedTraces struct{ error }

func (d damagedTraces) Unwrap() error { return d.error }

// read adds the spans of a file, or else returns it. It may be compressed with gzip.
func (s *Sources) read(name string, r io.Reader) (f *discovery.File, err error) {
	file, err := unpack(r)
	if err == nil {
		f, err = s.readPlain(name, file)
	}
	switch {
	case file.err != nil:
		return nil, fmt.Errorf("%s: %w", name, file.err)
	case file.isCut && err != nil:
		return nil, fmt.Errorf("%s: the gzip file is cut off; copy or export it again", name)
	case file.isCut:
		s.note(name + ": the gzip file is cut off, so its end is missing")
	}
	return f, err
}

func (s *Sources) readPlain(name string, file *unpacked) (*discovery.File, error) {
	raw := bufio.NewReaderSize(file, headSize)
	start, _ := raw.Peek(binaryHeadSize) // the file keeps its error
	if err := refuse(name, start, binarySigns); err != nil {
		return nil, err
	}
	text := bufio.NewReaderSize(charset.NewStream(raw, nil), headSize)
	if first, _, err := text.ReadRune(); err == nil && first != '\uFEFF' {
		_ = text.UnreadRune() // it cannot fail after a read
	}
	head, _ := text.Peek(headSize)
	head = bytes.TrimSpace(head)
	isJSON := len(head) > 0 && (head[0] == '{' || head[0] == '[')
	trace := traceMark.FindIndex(head)
	if isJSON && trace != nil {
		head = head[:trace[0]] // what spans hold says nothing about the file
	}
	manifest := manifestMark.FindIndex(head)
	if manifest == nil && trace == nil {
		if err := refuse(name, head, textSigns); err != nil {
			return nil, err
		}
	}
	isCompose := composeMark.Match(head) && (trace == nil || !isJSON) // a format of logs may name a traceId
	if manifest == nil && !isCompose && (isJSON || trace != nil) {    // a cut from a file of lines begins anywhere
		return nil, s.readTraces(name, text, trace != nil)
	}
	f, err := parse(name, text, file)
	if err == nil && (f == nil || f.Problem != nil && manifest == nil) {
		return nil, foreign{fmt.Errorf("%s: holds neither traces in JSON, nor manifests of Kubernetes, nor services of Compose", name)}
	}
	return f, err
}

func (s *Sources) readTraces(name string, text io.Reader, hasMark bool) error {
	switch err := s.Spans.Read(name, text); {
	case err == nil:
		return nil
	case errors.Is(err, spans.ErrNoTraces) || !hasMark:
		return foreign{err}
	default:
		return damagedTraces{err}
	}
}

func refuse(name string, head []byte, signs []sign) error {
	for _, sign := range signs {
		if sign.pattern.Match(head) {
			return foreign{fmt.Errorf("%s: this file is %s", name, sign.advice)}
		}
	}
	return nil
}

func parse(name string, r io.Reader, file *unpacked) (*discovery.File, error) {
	text, err := readText(r)
	switch {
	case err != nil:
		return nil, err
	case file.isCut: // YAML that is cut off may still be valid
		return nil, io.ErrUnexpectedEOF
	}
	return discovery.Parse(name, text), nil
}

// readText returns UTF-8. A text that is too large stays so, because decoding could make it fit without its end.
func readText(r io.Reader) ([]byte, error) {
	raw, err := io.ReadAll(io.LimitReader(r, manifests.BytesMax+1))
	if err != nil || len(raw) > manifests.BytesMax {
		return raw, err
	}
	text, _ := charset.Decode(string(raw)) // the names of services are ASCII, so a wrong guess does no harm
	return []byte(text), nil
}
