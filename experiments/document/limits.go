package document

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"nines/experiments/internal/platform/forbidden"
	"nines/sim/charset"
)

// What a document may cost; each number is several times what a thousand
// services need with their defaults. Results folders hold documents, so none may be lowered.
const (
	bytesMax = 4 << 20
	nodesMax = 1 << 18
	depthMax = 32

	// Print makes at most four bytes of each byte of a recorded file.
	storedMax = bytesMax + 4*FilesMax
)

// decode checks that raw bytes are text and returns it with plain line ends, and
// the texts of recorded files if they make it large.
func decode(name string, raw []byte, rawMax int) (src *source, files map[int]string, err *Error) {
	if len(raw) > rawMax {
		return nil, nil, tooLarge(name)
	}
	text, guess := charset.Decode(string(raw))
	text, files = aside(text)
	if len(text) > bytesMax {
		return nil, nil, tooLarge(name)
	}
	src = newSource(name, text)
	src.guess = guess
	for i, line := range src.runes {
		comment := slices.Index(line, '#')
		if !utf8.ValidString(src.lines[i]) {
			src.lines[i] = string(line)
		}
		for j, r := range line {
			at := src.at(i+1, j+1)
			switch {
			case r == utf8.RuneError && 0 <= comment && comment < j: // if it is in a value after all, treeBuilder.text refuses it
			case r == utf8.RuneError:
				return nil, nil, notUTF8(at)
			case forbidden.Rune(r):
				return nil, nil, newError(at, fmt.Sprintf("character %U is not allowed in a document", r), "")
			}
		}
	}
	return src, files, nil
}

func tooLarge(name string) *Error {
	message := fmt.Sprintf("the scenario is too large: the limit is %d MiB, or %g MiB including its files", bytesMax>>20, float64(BytesMax)/(1<<20))
	return &Error{File: name, Message: message}
}

func notUTF8(at Position) *Error { return newError(at, "this is not UTF-8", "save the file as UTF-8") }

// PlainText returns a file as people save it in the form that documents have; see [charset.Decode].
func PlainText(raw []byte) string {
	text, _ := charset.Decode(string(raw))
	return text
}

// isASCII tells whether a tree says the same in every encoding.
func isASCII(n *Node) bool {
	return !strings.ContainsFunc(n.String(), func(r rune) bool { return r >= utf8.RuneSelf })
}

// Printable returns a text with a sign in the place of whatever documents may not
// hold: a terminal would act upon it, or show the text in another order. All that
// others wrote is printed so.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if forbidden.Rune(r) {
			return utf8.RuneError
		}
		return r
	}, text)
}
