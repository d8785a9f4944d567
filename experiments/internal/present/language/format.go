package language

import (
	"cmp"
	"strconv"
)

// formats is the catalog section that Format uses.
const formats = "format"

// Format translates a text, and then substitutes values for its placeholders {1}, {2} and so on. The
// values are not part of the lookup, so they may contain anything.
func (l Language) Format(english string, values ...string) string {
	fill := func(format string) string {
		return numberedPlaceholder.ReplaceAllStringFunc(format, func(place string) string {
			n, _ := strconv.Atoi(place[1 : len(place)-1]) // it has only digits
			return values[n-1]
		})
	}
	if l != Chinese {
		return fill(english)
	}
	return dropChineseSpaces(fill(cmp.Or(chinese().exact[phrase{formats, english}], english)))
}
