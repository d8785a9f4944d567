package table

import (
	"regexp"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// A pivot table heads a column with a function and a field, in the language of its spreadsheet:
// "Count of id", "Anzahl - id", "计数项:id".
const (
	countFunctions = `(?:distinct |unique )?count(?:a|unique)?|anzahl2?|nombre|compter|nb(?:val)?|cuenta|recuento|contara?|conteggio|contagem|` +
		`aantal|antall?|liczba|počet|количество|计数项?|計數|(?:データの)?個数|개수`
	sumFunctions = `sum|summe|somme|suma|somma|soma|som|summa|součet|сумма|求和项?|加總|合計|합계`
	beforeField  = `(?:[ _](?:of|von|de|di|van|av|af|z|по полю)[ _]| - | ?: ?| / |\()`
)

var (
	countOfField = regexp.MustCompile(`^(?:` + countFunctions + `)` + beforeField + `|^countof|的 ?(?:计数|計數|counta?)$|の ?counta?$`)
	sumOfField   = regexp.MustCompile(`^(?:` + sumFunctions + `)` + beforeField + `(.+?)\)?$`)
	// A heading such as status_count may count the values, or something within one measurement.
	countWord = regexp.MustCompile(`(?:^|[^\pL])(?:` + countFunctions + `|cnt)(?:$|[^\pL])|^(?:n|num|number|#)[ _]`)
	// The field that is counted mostly has one of these folded names. pandas puts no function before it.
	countedField = regexp.MustCompile(`id$|status|code|timestamp|状态|编号`)
)

// grandTotals head the column that adds up the others of a pivot table.
const grandTotals = "grandtotal all totalresult gesamtergebnis totalgénéral totalgeneral 总计 總計 総計"

func plainHeading(cell string) string { return strings.ToLower(norm.NFKC.String(cell)) }

// isPivotCount tells whether a heading says that its column counts the rows of another table.
// The name and the unit of the counted field say nothing about such a column.
func isPivotCount(cell string) bool {
	if m := sumOfField.FindStringSubmatch(plainHeading(cell)); m != nil {
		return countHeading.MatchString(fold(m[1])) || countOfField.MatchString(m[1])
	}
	return countOfField.MatchString(plainHeading(cell))
}

// mayBeCount tells whether a heading has a word that makes its column the likeliest to hold counts.
func mayBeCount(cell string) bool {
	return countWord.MatchString(plainHeading(cell)) || isOneOf(cell, grandTotals)
}

// mayBeCountedField tells whether a heading may be that of a field whose rows were counted.
func mayBeCountedField(cell string) bool { return countedField.MatchString(fold(cell)) }

// numbersHeaded returns the first column that the query does not use, whose heading passes a
// test, and whose cell may be a count. It returns -1 if there is none.
func (t *reader) numbersHeaded(cells []string, test func(heading string) bool) int {
	for _, i := range t.otherColumns(cells) {
		if cell := cellAt(cells, i); test(cellAt(t.heading, i)) && (beginsAsNumber(cell) || isMissing(cell)) {
			return i
		}
	}
	return -1
}
