package present_test

import (
	"strings"
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/layout"
)

func spofHeadline(losses ...*spof.Loss) string {
	found := &answer.Weaknesses{Result: &spof.Result{Status: spof.None, Losses: losses}}
	b := present.Document(found, present.Source{}).Brief()
	return b.Headline + " " + b.Texts[layout.OnVerdict][0]
}

func TestANodeWithAllPodsIsNoAllClear(t *testing.T) {
	for _, outcome := range []spof.Outcome{spof.Harmless, spof.Recovers, spof.Degrades} {
		for _, gathered := range []*spof.Gathered{nil, {After: []string{"pool.2"}}} {
			got := spofHeadline(&spof.Loss{Target: "pool.1", Sort: spof.Machine, Fate: spof.Fate{Outcome: outcome}, AllPodsOf: []string{"web"}, Gathered: gathered})
			if first, _, _ := strings.Cut(got, ". "); !strings.Contains(first, `of "web"`) || strings.Contains(got, "No single point") {
				t.Errorf("%s: %s", outcome, got)
			}
		}
	}
}

func TestSpofSaysButOnce(t *testing.T) {
	got := spofHeadline(
		&spof.Loss{Target: "db.1", Sort: spof.Machine, Fate: spof.Fate{Outcome: spof.Recovers, Recovered: 90}, Harm: spof.Harm{Value: 1}},
		&spof.Loss{Target: "web.1", Sort: spof.Machine, Fate: spof.Fate{Outcome: spof.Degrades, Affected: []string{"users"}, Failing: 0.5}},
	)
	if strings.Count(got, "But ") != 1 || !strings.Contains(got, "db.1") || !strings.Contains(got, "web.1") {
		t.Error(got)
	}
}
