package systems_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/sim/tier"

	"github.com/jedib0t/go-pretty/v6/text"
)

// promised is how often a scenario is run to see whether what its lesson says
// comes out, if not as often as it says itself: as often as it takes for its
// expectations to be decided, and no longer than a test may take.
var promised = map[string]struct {
	replications, long int64
	settings           []string
}{
	"balancers":   {replications: 1, long: 10},
	"base":        {replications: 2, long: 10},
	"breaker":     {replications: 1, long: 1},
	"cap":         {replications: 1, long: 30},
	"cap-year":    {replications: 2, long: 6},
	"consistency": {replications: 10, long: 100},
	"disk-seek":   {replications: 1, long: 6},
	"drowning":    {replications: 1, long: 6},
	"durability":  {replications: 800, long: 4000},
	"edge":        {replications: 2, long: 10},
	"failover":    {replications: 4, long: 10},
	"flash-sale":  {replications: 1, long: 10},
	"heartbeat":   {replications: 3, long: 10, settings: []string{"faults.crash.at=2000s", "measure.to=2010s"}},
	"lock":        {replications: 2, long: 10},
	"metastable":  {replications: 1, long: 1},
	"pacelc":      {replications: 1, long: 10},
	"raid":        {replications: 1, long: 3},
	"regions":     {replications: 2, long: 10},
	"sessions":    {replications: 1, long: 10},
	"split-brain": {replications: 2, long: 6},
	"three-tier":  {replications: 1, long: 10},

	"alert":     {replications: 3, long: 20},
	"autoscale": {replications: 1, long: 4},
	"probes":    {replications: 2, long: 8},
	"restore":   {replications: 2, long: 8},

	"backlog":      {replications: 2, long: 10},
	"cache":        {replications: 1, long: 4},
	"hdfs":         {replications: 2, long: 10},
	"lent-storage": {replications: 2, long: 12},
	"parity-disk":  {replications: 1, long: 6},
	"queue":        {long: 20},
	"sharding":     {replications: 2, long: 6},

	"dynamodb-2015": {replications: 1, long: 6},
	"github-2018":   {replications: 1, long: 6},

	"correlated":          {replications: 12, long: 40},
	"election":            {replications: 2, long: 40},
	"leases":              {replications: 2, long: 30},
	"paxos":               {replications: 2, long: 10},
	"pre-vote":            {replications: 2, long: 20},
	"quorum-in-the-world": {replications: 2, long: 10},
	"raft":                {replications: 2, long: 20},
	"repair-or-replicate": {replications: 1, long: 12},
	"replicas":            {replications: 1, long: 12},
}

// What the lessons say comes out: in one world of each scenario, and in many
// when there is time (NINES_LONG=1).
func TestLessonsComeOut(t *testing.T) {
	tier.Middle(t)
	long := os.Getenv("NINES_LONG") != ""
	for _, name := range systems.Builtin().Shipped(experiments.Lessons) {
		t.Run(name, func(t *testing.T) {
			p := promised[name]
			settings, replications, seeds := p.settings, p.replications, []uint64{1}
			if long {
				settings, replications, seeds = nil, p.long, []uint64{1, 2, 3, 4, 5}
			}
			raw, _ := systems.Builtin().Open(experiments.Lessons, name)
			f, err := decode.File(name, raw, settings, systems.Builtin())
			if err != nil {
				t.Fatal(err)
			}
			focus.Scenarios(t, f.Variants...)
			for _, seed := range seeds {
				r, err := run.Execute(f, run.Options{Seed: seed, Replications: replications})
				if err != nil {
					t.Fatal(err)
				}
				// What is undecided, and runs that fall into two groups, each add a sentence.
				isPlain := report.Count(r).Undecided == 0 && (seed == 1 || !slices.ContainsFunc(r.Variants, func(v run.Variant) bool { return v.Collapse != nil }))
				if said := report.Conclusion(r); isPlain && strings.Count(text.WrapSoft(said, 80), "\n") > 1 {
					t.Errorf("seed %d: the conclusion takes more than two lines: %s", seed, said)
				}
				if seed == 1 && settings == nil && (replications == 0 || replications == f.Study.Replications) {
					checkAnswer(t, name, r)
				}
				for _, claim := range r.Claims() {
					// One with a tolerance is about the mean of many runs.
					if claim.Status == run.Failed || claim.Status == run.Undecided && long {
						t.Errorf("seed %d, %s: %s is %v", seed, claim.Variant, claim.Text, claim.Status)
					}
				}
			}
		})
	}
}
