package search

import (
	"cmp"
	_ "embed"
	"math"
	"slices"
	"strings"
)

// Entry is one document of the index. Kind is its category, such as "topic" or "key".
type Entry struct {
	Name, Kind, Summary, Text string
	Terms                     []string // that lead to this entry, like those of terms.txt
}

// Result is what a query has found.
type Result struct {
	Query   string
	Entries []Entry // the best first, and each name once
	Literal bool    // the query occurs as spelt in a text or in terms.txt, so it is not a typo
	Partial bool    // the entries fit only single words of the query
}

// Empty tells whether nothing was found.
func (r Result) Empty() bool { return len(r.Entries) == 0 }

// Index has entries that are ready to be searched.
type Index []indexed

type indexed struct {
	Entry
	name, summary, text string // the fields of Entry, stemmed and joined by phrase
}

// New makes an index. Of entries that fit equally well, the earlier one is found first.
func New(entries []Entry) (x Index) {
	for _, e := range entries {
		x = append(x, indexed{e, phrase(stems(e.Name)...), phrase(stems(e.Summary)...), phrase(stems(e.Text)...)})
	}
	return x
}

// A query of several words with fewer than resultsMin results is padded with up to resultsPerWord
// results for its single words. Both are heuristics for filling a short list.
const resultsMin, resultsPerWord = 3, 4

// Find returns the entries that match a query. If the query is a term of terms.txt, the entries
// listed there come before the full-text matches. If it only contains such a term, they come after.
func (x Index) Find(query string) Result {
	whole, parts := x.leads(query)
	found := x.rank(query)
	r := Result{Query: query, Literal: len(whole) > 0 || slices.ContainsFunc(found, func(e Entry) bool {
		return strings.Contains(phrase(split(e.Name+" "+e.Summary+" "+e.Text)...), phrase(split(query)...))
	})}
	found = slices.Concat(x.follow(whole), found, x.follow(parts))
	if len(found) < resultsMin && strings.Contains(query, " ") {
		r.Partial = len(found) == 0
		found = append(found, x.namedIn(query)...)
	}
	for _, e := range found {
		if !slices.ContainsFunc(r.Entries, func(o Entry) bool { return o.Name == e.Name }) {
			r.Entries = append(r.Entries, e)
		}
	}
	return r
}

// namedIn searches separately for each word of the query that is the name of an entry.
func (x Index) namedIn(query string) (found []Entry) {
	for _, word := range slices.Backward(strings.Fields(query)) { // the last noun is the subject
		if name := phrase(stems(word)...); slices.ContainsFunc(x, func(e indexed) bool { return e.name == name }) {
			best := x.rank(word)
			found = append(found, best[:min(len(best), resultsPerWord)]...)
		}
	}
	return found
}

// follow resolves the targets of terms.txt, written "NAME" or "KIND NAME", to entries. It skips
// unknown targets, because a program may register fewer kinds than nines does.
func (x Index) follow(leads []string) (found []Entry) {
	for _, lead := range leads {
		if i := slices.IndexFunc(x, func(e indexed) bool { return e.Name == lead || e.Kind+" "+e.Name == lead }); i >= 0 {
			found = append(found, x[i].Entry)
		}
	}
	return found
}

// rank returns the entries that have all words of a query, the best first.
func (x Index) rank(query string) (found []Entry) {
	words := stems(query)
	if len(words) == 0 {
		return nil
	}
	scores := x.scores(phrase(words...)) // a bonus for entries that have the words side by side
	wordsMatched := make([]int, len(x))
	if !strings.ContainsFunc(query, func(r rune) bool { return r == ' ' || isHan(r) }) {
		words = []string{strings.TrimSpace(phrase(words...))} // hyphens and dots hold words together
	}
	for _, word := range words {
		for i, score := range x.scores(phrase(word)) {
			scores[i] += score / float64(len(words))
			if score > 0 {
				wordsMatched[i]++
			}
		}
	}
	var order []int
	joined := x.scores(phrase(stem(strings.Join(split(query), "")))) // fail-over is failover
	for i := range x {
		scores[i] += joined[i]
		if wordsMatched[i] == len(words) || joined[i] > 0 {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(scores[b], scores[a]) })
	for _, i := range order {
		found = append(found, x[i].Entry)
	}
	return found
}

// The parameters of the BM25 ranking. The values are heuristic.
const (
	saturation       = 2    // BM25's k1: the frequency at which an entry gets half of the highest score
	lengthWeight     = 0.4  // BM25's b: how much a long text discounts its matches
	typicalTextBytes = 1000 // stands in for the mean length of a text
	nameWeight       = 8    // a match of the whole name counts as this many matches in the summary
	detailWeight     = 0.7  // demotes detailKinds
)

// detailKinds have hundreds of entries, each about one detail. They would crowd out lessons and topics.
var detailKinds = []string{"key", "setting", "event"}

// scores returns the BM25 score of each entry for one phrase. It is 0 if the entry lacks the phrase.
func (x Index) scores(sought string) []float64 {
	scores, matching := make([]float64, len(x)), 0.0
	for i, e := range x {
		inText := float64(strings.Count(e.text, sought)) / (1 - lengthWeight + lengthWeight*float64(len(e.text))/typicalTextBytes)
		inSummary := float64(strings.Count(e.summary, sought))
		inName := nameWeight * float64(strings.Count(e.name, sought)*len(sought)) / float64(len(e.name))
		frequency := inText + (inSummary + inName)
		if frequency > 0 {
			matching++
		}
		scores[i] = frequency / (frequency + saturation)
		if slices.Contains(detailKinds, e.Kind) {
			scores[i] *= detailWeight
		}
	}
	rarity := math.Log(1 + float64(len(x))/(matching+1)) // the inverse document frequency
	for i := range scores {
		scores[i] *= rarity
	}
	return scores
}

// terms maps common terms of the field to the entries that cover them, in lines of the form
// "term, term > target, target".
//
//go:embed terms.txt
var terms string

// leads looks up a query among the terms of the entries and of terms.txt. whole has the targets of
// the terms that equal the query, and parts those of the terms that it contains.
func (x Index) leads(query string) (whole, parts []string) {
	asked := stems(query)
	match := func(from []string, to ...string) {
		for _, term := range from {
			words := stems(term)
			sameLetters := strings.Join(split(term), "") == strings.Join(split(query), "")
			if slices.Equal(words, asked) || sameLetters {
				whole = append(whole, to...)
			} else if strings.Contains(phrase(asked...), phrase(words...)) {
				parts = append(parts, to...)
			}
		}
	}
	for _, e := range x {
		if e.Terms != nil {
			match(e.Terms, e.Kind+" "+e.Name)
		}
	}
	for line := range strings.Lines(terms) {
		if from, to, ok := strings.Cut(strings.TrimSpace(line), " > "); ok {
			match(strings.Split(from, ", "), strings.Split(to, ", ")...)
		}
	}
	return whole, parts
}
