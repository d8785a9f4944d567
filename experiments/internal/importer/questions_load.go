package importer

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim/words"
)

// This file asks about loads, the groups of simulated clients. `open` is a load's request rate. `fulfilled` is the
// share of its requests that complete, including their asynchronous work.

// loadQuestions asks about guessed request rates and deadlines, and for an availability goal if the scenario has
// no expectations.
func (d *draft) loadQuestions(tree *document.Node) (all []Question) {
	loads := d.loadsByReach(tree)
	for _, ask := range []struct{ key, text string }{
		{"open", "What is the request rate?"},
		{"deadline", "How long do users wait for a response?"},
	} {
		q := Question{Text: ask.text, Advice: "The guess is:"}
		for _, load := range loads {
			if path := []string{"load", load, ask.key}; d.isGuess(tree, path...) {
				q.Answer = append(q.Answer, strings.Join(path, ".")+": "+withoutGuessMarks(yamledit.At(tree, path...)))
			}
		}
		if q.Answer != nil {
			all = append(all, q)
		}
	}
	var goals []string
	for _, load := range loads {
		goals = append(goals, "fulfilled("+load+") >= 99.9%")
	}
	if tree.Get("expect") == nil && goals != nil {
		all = append(all, Question{Text: "What is the availability goal?", Advice: "For example:", Answer: []string{"expect: [" + strings.Join(goals, ", ") + "]"}})
	}
	return all
}

// loadsByReach returns the load names, sorted so that the one which depends on the most systems is first, because
// `nines year` explains the first goal. It omits loads whose target may turn out to be an internal service, because
// answering the question of which service calls it removes the load.
func (d *draft) loadsByReach(tree *document.Node) (loads []string) {
	reach := map[string]int{}
	for _, e := range d.entries {
		isInDoubt := slices.ContainsFunc(d.gaps, func(g gap) bool { return g.isCallerUnknown && g.target == e.To.System })
		if yamledit.At(tree, "load", e.load) != nil && !isInDoubt {
			behind := map[*callgraph.System]bool{}
			markReachable(e.To.System, behind)
			loads, reach[e.load] = words.Once(loads, e.load), len(behind)
		}
	}
	slices.SortStableFunc(loads, func(a, b string) int { return reach[b] - reach[a] })
	return loads
}

// withoutGuessMarks returns the text of n with each guess(VALUE) replaced by VALUE.
func withoutGuessMarks(n *document.Node) string {
	return guessMark.ReplaceAllString(n.String(), "$1")
}

var guessMark = regexp.MustCompile(`guess\(([^()]*)\)`)
