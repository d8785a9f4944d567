package plots

import (
	"regexp"
	"strings"
)

// formulaSigns begin a formula in a spreadsheet. Some also take their full-width forms.
const formulaSigns = "=+-@＝＋－＠"

const unsignedNumber = `((\d+\.?\d*|\.\d+)([eE][+-]?\d+)?|Inf)`

var (
	// In some countries a spreadsheet also begins a cell after each semicolon.
	formulaStart = regexp.MustCompile(`(^|;)([\s"]*[=+\-@＝＋－＠])`)

	// signedNumber also matches a negative quantity such as -5ms, which can call and refer to nothing.
	signedNumber = regexp.MustCompile(`^(\+` + unsignedNumber + `|-` + unsignedNumber + `[a-zµ%/]*)$`)
)

// withoutFormulas returns a table in which a spreadsheet computes no cell. Names come from scenarios,
// so one that begins like a formula gets the apostrophe that OWASP ASVS 1.2.10 asks for.
func withoutFormulas(table [][]string) [][]string {
	inert := make([][]string, len(table))
	for i, row := range table {
		for _, cell := range row {
			// Most cells have no sign, and the patterns are slow.
			if strings.ContainsAny(cell, formulaSigns) && !signedNumber.MatchString(cell) {
				cell = formulaStart.ReplaceAllString(cell, "$1'$2")
			}
			inert[i] = append(inert[i], cell)
		}
	}
	return inert
}
