package table

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"nines/sim/charset"
)

const rowBytesMax = 1 << 20

var errLongRow = fmt.Errorf("a row has more than %d bytes: if a column has long cells, such as the bodies of responses, remove it", rowBytesMax)

// colourCode is left in output that was captured from a terminal or from the log of a CI job.
var colourCode = regexp.MustCompile("\x1b\\[[0-9;]*[mK]")

// lines reads text in any of the usual encodings and with any line ends.
type lines struct {
	scanner *bufio.Scanner
	stream  *charset.Stream
	hasLF   bool
	gap     int64 // empty lines since the last text; the first line of a file does not count
	empty   int64 // lines, without those at the end
}

// newLines begins to read a file in which some words are expected.
func newLines(r io.Reader, expected []string) (*lines, error) {
	buffered := bufio.NewReaderSize(r, 64<<10)
	peeked, err := buffered.Peek(buffered.Size())
	if err != nil && err != io.EOF {
		return nil, err
	}
	start := string(peeked)
	switch {
	case strings.HasPrefix(start, "PK\x03\x04"), strings.HasPrefix(start, "\xd0\xcf\x11\xe0"):
		return nil, errors.New("this is an Excel workbook or a ZIP archive: save the table as CSV")
	case strings.HasPrefix(start, "\x1f\x8b"):
		return nil, errors.New("this file is compressed with gzip: unpack it")
	case strings.HasPrefix(start, `{"`) && !quotedMetric.MatchString(start), strings.HasPrefix(start, "<?xml"):
		return nil, errors.New("this is JSON or XML: export the table as CSV")
	}
	stream := charset.NewStream(buffered, expected)
	l := &lines{scanner: bufio.NewScanner(stream), stream: stream, hasLF: strings.Contains(start, "\n"), gap: -1}
	l.scanner.Buffer(nil, rowBytesMax)
	l.scanner.Split(l.split)
	return l, nil
}

// split ends a line at LF, CR LF, CR CR LF (from Python on Windows) or CR.
func (l *lines) split(data []byte, atEOF bool) (advance int, line []byte, err error) {
	for i, c := range data {
		if c == '\n' {
			return i + 1, data[:i], nil
		}
		if c != '\r' {
			continue
		}
		switch rest := data[i+1:]; {
		case len(rest) < 2 && !atEOF:
			return 0, nil, nil
		case bytes.HasPrefix(rest, []byte("\n")):
			return i + 2, data[:i], nil
		case bytes.HasPrefix(rest, []byte("\r\n")):
			return i + 3, data[:i], nil
		case l.hasLF && len(rest) > 0 && strings.ContainsRune(separators, rune(rest[0])):
			// A script has added a column to lines that ended in CR LF.
		default:
			return i + 1, data[:i], nil
		}
	}
	if atEOF && len(data) > 0 {
		return len(data), data, nil
	}
	return 0, nil, nil
}

// next returns a line as UTF-8, without its end.
func (l *lines) next() (string, error) {
	if l.scanner.Err() != nil || !l.scanner.Scan() {
		switch err := l.scanner.Err(); err {
		case nil:
			return "", io.EOF
		case bufio.ErrTooLong:
			return "", errLongRow
		default:
			return "", err
		}
	}
	line := strings.TrimPrefix(l.scanner.Text(), "\ufeff") // files that were joined have several
	line = strings.TrimSuffix(line, "\x1a")                // the copy command of Windows ends a file with it
	if strings.Contains(line, "\x1b[") {
		line = colourCode.ReplaceAllString(line, "")
	}
	if line == "" {
		l.gap++
	} else {
		l.empty, l.gap = l.empty+max(0, l.gap), 0
	}
	if isASCII(line) {
		return line, nil
	}
	return l.stream.Line(line), nil
}

func isASCII(text string) bool {
	for i := range len(text) {
		if text[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}
