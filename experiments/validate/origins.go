package validate

import (
	"fmt"
	"slices"
	"strings"

	"nines/sim/words"
)

// origin is a sort of source, as programs and as people read it.
type origin struct{ key, words string }

const (
	unstated = "unstated"
	fitted   = "fitted"
)

// origins are in order: a row has the last one that any of its claims has.
var origins = []origin{
	{"closed-form", "analytical"}, {"measured", "measured"}, {"published", "published"},
	{"own-model", "own model"}, {unstated, "not stated"}, {fitted, "fitted"},
}

// rank is the place of a claim among the origins.
func (c *Claim) rank() int {
	if i := slices.IndexFunc(origins, func(o origin) bool { return o.key == c.Origin }); i >= 0 {
		return i
	}
	return slices.IndexFunc(origins, func(o origin) bool { return o.key == unstated })
}

func (r *Row) origin() origin {
	if len(r.Claims) == 0 {
		return origins[new(Claim).rank()]
	}
	last := slices.MaxFunc(r.Claims, func(a, b Claim) int { return a.rank() - b.rank() })
	return origins[last.rank()]
}

// OriginText names the origin for people: "closed form".
func (c *Claim) OriginText() string { return origins[c.rank()].words }

// Provenance gives the origin with the source, and with what was fitted to it.
func (c *Claim) Provenance() string {
	switch origins[c.rank()].key {
	case fitted:
		return fmt.Sprintf("fitted (%s): %s", c.Fitted, c.Source)
	case unstated:
		return "origin not stated: " + c.Source
	}
	return c.OriginText() + ": " + c.Source
}

func countOrigins(rows []Row) map[string]Tally {
	counts := map[string]Tally{}
	for _, o := range origins {
		counts[o.key] = Count(slices.DeleteFunc(slices.Clone(rows), func(r Row) bool { return r.origin() != o }))
	}
	return counts
}

// Summary says what rows come to, in sentences without a full stop. Fitted rows
// are counted apart.
func Summary(rows []Row) (sentences []string) {
	counts := countOrigins(rows)
	mutants := slices.ContainsFunc(rows, func(r Row) bool { return r.Challenged })
	others := slices.DeleteFunc(slices.Clone(rows), func(r Row) bool { return r.origin().key == fitted })
	if len(others) > 0 || len(rows) == 0 {
		sentences = append(sentences, Count(others).text("row", mutants))
	}
	var parts []string
	for _, o := range origins {
		if n := counts[o.key].rows(); n > 0 && o.key != fitted {
			parts = append(parts, fmt.Sprintf("%d %s", n, o.words))
		}
	}
	if len(parts) > 0 {
		sentences = append(sentences, "By origin: "+strings.Join(parts, ", "))
	}
	if len(others) < len(rows) {
		sentences = append(sentences, "Counted separately, as a fit is not evidence: "+counts[fitted].text("fitted row", mutants))
	}
	return sentences
}

func (t Tally) rows() int64 { return t.Agree + t.Differ + t.Undecided }

func (t Tally) text(noun string, mutants bool) string {
	text := fmt.Sprintf("%d of %s %s", t.Agree, words.Count(t.rows(), noun), words.Agree(t.Agree, "agrees", "agree"))
	if t.Differ > 0 {
		text += fmt.Sprintf(", %d %s", t.Differ, words.Agree(t.Differ, "differs", "differ"))
	}
	if t.Undecided > 0 {
		text += fmt.Sprintf(", %d %s undecided", t.Undecided, words.Agree(t.Undecided, "is", "are"))
	}
	switch {
	case t.Survived > 0:
		text += "; " + words.Count(t.Survived, "row") + " with no failing mutant (deliberate bug): no evidence"
	case mutants:
		text += "; each detects a mutant (deliberate bug)"
	}
	return text
}
