package search

import (
	"cmp"
	_ "embed"
	"math"
	"slices"
	"strings"
)

// Entry is something that can be found.
type Entry struct{ Name, Kind, Summary, Text string }

// Result is what a query has found.
type Result struct {
	Query   string
	Entries []Entry // the best first, and each name once
	Literal bool    // a text or a term has the query as it is spelt, so it is no slip
	Partial bool    // the entries fit only single words of the query
}

// Empty tells whether nothing was found.
func (r Result) Empty() bool { return len(r.Entries) == 0 }

// Index has entries that are ready to be searched.
type Index []indexed

type indexed struct {
	Entry
	name, summary, text string // phrases of stems
}

// New makes an index. Of entries that fit equally well, the earlier one is found first.
func New(entries []Entry) (x Index) {
	for _, e := range entries {
		x = append(x, indexed{e, phrase(stems(e.Name)...), phrase(stems(e.Summary)...), phrase(stems(e.Text)...)})
	}
	return x
}

// Find searches for a query. What a term leads to comes first if the query is that term, and
// last if the term is only a part of it.
func (x Index) Find(query string) Result {
	whole, parts := leads(query)
	found := x.rank(query)
	r := Result{Query: query, Literal: len(whole) > 0 || slices.ContainsFunc(found, func(e Entry) bool {
		return strings.Contains(phrase(split(e.Name+" "+e.Summary+" "+e.Text)...), phrase(split(query)...))
	})}
	found = slices.Concat(x.follow(whole), found, x.follow(parts))
	if len(found) < 3 && strings.Contains(query, " ") {
		r.Partial, found = len(found) == 0, append(found, x.namedIn(query)...)
	}
	for _, e := range found {
		if !slices.ContainsFunc(r.Entries, func(o Entry) bool { return o.Name == e.Name }) {
			r.Entries = append(r.Entries, e)
		}
	}
	return r
}

// namedIn returns the best entries for each word of a query that is the name of one.
func (x Index) namedIn(query string) (found []Entry) {
	for _, word := range slices.Backward(strings.Fields(query)) { // the last noun is the subject
		if name := phrase(stems(word)...); slices.ContainsFunc(x, func(e indexed) bool { return e.name == name }) {
			best := x.rank(word)
			found = append(found, best[:min(len(best), 4)]...)
		}
	}
	return found
}

// follow returns the entry of each name. A program may lack some.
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
	scores, has := x.scores(phrase(words...)), make([]int, len(x))
	if !strings.ContainsFunc(query, func(r rune) bool { return r == ' ' || isHan(r) }) {
		words = []string{strings.TrimSpace(phrase(words...))} // hyphens and dots hold words together
	}
	for _, word := range words {
		for i, score := range x.scores(phrase(word)) {
			if scores[i] += score / float64(len(words)); score > 0 {
				has[i]++
			}
		}
	}
	var order []int
	joined := x.scores(phrase(stem(strings.Join(split(query), "")))) // fail-over is failover
	for i := range x {
		if scores[i] += joined[i]; has[i] == len(words) || joined[i] > 0 {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(scores[b], scores[a]) })
	for _, i := range order {
		found = append(found, x[i].Entry)
	}
	return found
}

// scores returns how well each entry fits one phrase.
func (x Index) scores(sought string) []float64 {
	const usualBytes, saturation = 1000, 2
	scores, holders := make([]float64, len(x)), 0.0
	for i, e := range x {
		often := float64(strings.Count(e.text, sought)) / (0.6 + 0.4*float64(len(e.text))/usualBytes)
		often += float64(strings.Count(e.summary, sought)) + 8*float64(strings.Count(e.name, sought)*len(sought))/float64(len(e.name))
		if scores[i] = often / (often + saturation); often > 0 {
			holders++
		}
		if e.Kind == "key" || e.Kind == "setting" || e.Kind == "event" { // there are hundreds, and each tells only a detail
			scores[i] *= 0.7
		}
	}
	for i := range scores {
		scores[i] *= math.Log(1 + float64(len(x))/(holders+1))
	}
	return scores
}

//go:embed terms.txt
var terms string

// leads returns where the table of terms leads from a query, and from its parts.
func leads(query string) (whole, parts []string) {
	asked := stems(query)
	for line := range strings.Lines(terms) {
		from, to, ok := strings.Cut(strings.TrimSpace(line), " > ")
		if !ok {
			continue
		}
		for term := range strings.SplitSeq(from, ", ") {
			if words := stems(term); slices.Equal(words, asked) || strings.Join(split(term), "") == strings.Join(split(query), "") {
				whole = append(whole, strings.Split(to, ", ")...)
			} else if strings.Contains(phrase(asked...), phrase(words...)) {
				parts = append(parts, strings.Split(to, ", ")...)
			}
		}
	}
	return whole, parts
}
