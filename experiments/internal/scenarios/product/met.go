package product

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/sim"
	"nines/sim/words"
)

const differsFrom = " differs from real "

// Met returns a sentence for each known difference whose condition a run fulfils.
func Met(o *experiments.Observation) []string { return Skipped{}.Met(o) }

// Skipped is what a run has left out.
type Skipped struct {
	Times     map[sim.Time]time.Duration // by the instant at which they were skipped
	ExpiredIn []string                   // the systems in which work has expired meanwhile
}

// Met is the function Met for a run that has skipped time.
func (s Skipped) Met(o *experiments.Observation) (sentences []string) {
	for i := range o.Scenario.Systems {
		p := &o.Scenario.Systems[i]
		for _, d := range p.Kind.Differences {
			if d.When == "" {
				continue
			}
			// A condition that cannot be computed counts as fulfilled, because silence would reassure.
			if v, err := evaluate(strings.Fields(d.When), observed{o, p, s}.operand); err != nil || v.holds() {
				sentences = append(sentences, strings.Join(strings.Fields(p.Name+differsFrom+d.Product+": "+d.Text), " "))
			}
		}
	}
	return sentences
}

// Union returns the sentences of both lists, each once. It changes neither.
func Union(some, more []string) []string {
	for _, sentence := range more {
		some = words.Once(slices.Clip(some), sentence)
	}
	return some
}

// Brief returns as many of such sentences as fit beside an answer. A text that several systems share
// is said once.
func Brief(sentences []string) []string {
	const most = 3
	if len(sentences) <= most+1 {
		return sentences
	}
	var first []string
	for _, sentence := range sentences {
		_, text, _ := strings.Cut(sentence, " ")
		if len(first) < most && !slices.ContainsFunc(first, func(s string) bool { return strings.HasSuffix(s, text) }) {
			first = append(first, sentence)
		}
	}
	return append(first, fmt.Sprintf("%d more differences were met; nines explain lists those of a product.", len(sentences)-len(first)))
}

// After returns an answer with the brief sentences after it.
func After(answer string, sentences []string) string {
	return strings.TrimSpace(answer + " " + strings.Join(Brief(sentences), " "))
}

// Cut separates what After has joined.
func Cut(text string) (answer, sentences string) {
	before, _, found := strings.Cut(text, differsFrom)
	if !found {
		return text, ""
	}
	i := strings.LastIndexByte(before, ' ') + 1
	return text[:i], text[i:]
}

// Possible tells whether a run of a scenario can meet a difference.
func Possible(s *experiments.Scenario) bool {
	return slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool {
		return slices.ContainsFunc(p.Kind.Differences, func(d experiments.Difference) bool { return d.When != "" })
	})
}
