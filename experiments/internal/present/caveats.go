package present

import (
	"strings"

	"nines/experiments/internal/verdicts/caveat"
)

// leadingCaveats returns those that could overturn an answer, and so follow it at once.
func leadingCaveats(all caveat.List) caveat.List {
	leading, _ := all.Split()
	return leading
}

// laterCaveats returns the others, which stand below the table.
func laterCaveats(all caveat.List) caveat.List {
	_, rest := all.Split()
	return rest
}

// addTopCaveat adds the most important caveat to a figure whose title states a verdict, and returns the
// new title and the caveat of its provenance. The caveat goes into the title if it could reverse the verdict.
func addTopCaveat(all caveat.List, title string) (string, string) {
	if leading, _ := all.Split(); leading.WithoutPremises() != nil {
		return withFirstCaveat(title, all), ""
	}
	return title, withFirstCaveat("", all)
}

// withFirstCaveat appends the most important caveat, if any, without its remedy.
func withFirstCaveat(text string, all caveat.List) string {
	if len(all) == 0 {
		return text
	}
	return strings.TrimSpace(text + " " + all[0].Statement())
}
