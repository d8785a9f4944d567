package recording

import (
	"errors"
	"regexp"

	"nines/workloads/history"
)

// In the text format, 0 is another name for nil. That suits textbooks, whose variables begin at 0.
var (
	namesNil   = regexp.MustCompile(`(?im)^[^#\n]*[\s\[,>]nil\b`)
	writesZero = regexp.MustCompile(`(?m)^[^#\n]*\s0+\s*->`)
)

// readText reads nines' own text format, and calls the value of an empty key what the file calls it.
func readText(text string) (in history.Import, err error) {
	in.History, err = history.Parse(text)
	switch {
	case err != nil:
	case !namesNil.MatchString(text):
		in.Values = []string{"0"}
	case writesZero.MatchString(text):
		err = errors.New("this history writes 0 and also has nil, but both mean an empty key: write another number, or use only one of the two")
	}
	return in, err
}
