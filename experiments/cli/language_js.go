package cli

import "nines/experiments/internal/present/language"

// Unlike the lab's programs, the command line has nobody to send it the catalog.
func init() {
	if err := language.Supply(language.Source()); err != nil {
		panic(err) // the files are ours
	}
}
