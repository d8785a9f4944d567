package mistake

import (
	_ "embed"
	"slices"
	"strings"
	"sync"

	"nines/sim/words"
)

//go:embed guesses.txt
var guessesText string

// guess is a line of guesses.txt.
type guess struct {
	words                  []string
	name, suggestion, hint string
}

var guesses = sync.OnceValue(func() (all []guess) {
	for line := range strings.Lines(guessesText) {
		written, meant, ok := strings.Cut(strings.TrimSpace(line), " = ")
		if !ok || line[0] == '#' {
			continue
		}
		meant, hint, _ := strings.Cut(meant, " | ")
		name, suggestion, differs := strings.Cut(meant, " >")
		if !differs {
			suggestion = name
		}
		all = append(all, guess{strings.Fields(written), name, strings.TrimSpace(suggestion), hint})
	}
	return all
})

var separators = strings.NewReplacer("-", "", "_", "", " ", "")

// Plain returns a word in lower case and without separators, as guesses are written.
func Plain(word string) string { return separators.Replace(strings.ToLower(word)) }

// Likely returns what was probably meant by a word that is none of names, and what else helps.
// Both may be empty.
func Likely(word string, names []string) (meant, hint string) {
	plain, near := Plain(word), words.Nearest(word, names)
	if near != "" && separators.Replace(near) == plain {
		return near, ""
	}
	if i := slices.IndexFunc(names, func(name string) bool { return name != word && strings.Replace(name, ".", "", 1) == plain }); i >= 0 { // such as db1
		return names[i], ""
	}
	if owner, part, dotted := strings.Cut(word, "."); dotted { // such as db.primary
		if leader, _ := Likely(part, []string{"leader"}); slices.Contains(names, owner+"."+leader) {
			return owner + "." + leader, ""
		}
	}
	var synonyms []string
	for _, g := range guesses() {
		if !slices.Contains(names, g.name) {
			continue
		}
		if slices.Contains(g.words, plain) {
			return g.suggestion, g.hint
		}
		synonyms = append(synonyms, g.suggestion)
	}
	if near == "" && !slices.Contains(synonyms, word) {
		near = words.Nearest(word, synonyms)
	}
	return near, ""
}
