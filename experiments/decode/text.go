package decode

import (
	"fmt"
	"io"
	"strings"

	"nines/sim/charset"
)

// textMax is the size in bytes of a text that a system may store. The scenario keeps a copy.
const textMax = 4 << 20

// text returns a file of lines, such as a book. It is kept in the scenario, as recorded values are.
func (s *recorded) text(name string) (string, error) {
	size := int64(len(s.texts[name]))
	if _, known := s.texts[name]; !known {
		size, _ = s.size(name) // Open reports the error
	}
	if size > textMax {
		return "", fmt.Errorf("%.64q has %.1f MiB, and a text may have at most %d MiB: shorten it, or simulate a large file with the key `size`", name, float64(size+1<<20/20)/(1<<20), textMax>>20)
	}
	file, err := s.Open(name)
	if err != nil {
		return "", err
	}
	raw, _ := io.ReadAll(file) // it is in memory
	switch text, guess := charset.Decode(string(raw)); {
	case text == "":
		return "", fmt.Errorf("%.64q is empty", name)
	case strings.Contains(text, "\x00") || strings.HasPrefix(text, "%PDF-"):
		return "", fmt.Errorf("%.64q is not plain text: unpack it, or save it as .txt", name)
	default:
		if guess != "" {
			s.warn(name + ": " + guess)
		}
		return text, nil
	}
}
