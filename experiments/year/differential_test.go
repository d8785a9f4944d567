package year_test

import (
	"fmt"
	"math"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/scenariotest"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/tier"
)

// smallBudget is enough for a scenario with one kind and a few requests a second.
const smallBudget = 4 * year.WorkPerSecond

func decided(t *testing.T, text string, seed uint64, minutes float64, of year.Subject) *year.Result {
	return decidedWithin(t, text, seed, minutes, of, smallBudget, 0)
}

// decidedWithin refines a study until its goal is decided, or the budget is used up.
func decidedWithin(t *testing.T, text string, seed uint64, minutes float64, of year.Subject, budget int64, rescue time.Duration) *year.Result {
	study, err := year.New(scenario(t, text+"measure: {to: 1m}"), year.Options{Goal: 1 - minutes/year.Minutes, Loads: []string{"users"}, Of: of, Seed: seed, Work: budget, Rescue: rescue, Workers: 1})
	for work := smallBudget / int64(8); err == nil; work *= 2 {
		if r := study.Result(0.95); r.Met || r.Missed || work >= 2*budget {
			if r.Work > budget*3/2 {
				t.Errorf("%d of work, with a budget of %d", r.Work, budget)
			}
			return r.Judged()
		}
		err = study.Refine(min(work, budget))
	}
	t.Fatal(err, text)
	return nil
}

// The truth of each scenario is one long plain run. A goal of twice its bad minutes must not be
// missed, and one of half of them must not be met.
func TestDifferential(t *testing.T) {
	tier.Middle(t)
	if scenariotest.Long() {
		differential(t, year.Yield, designs, 20*time.Hour, upTo(100)...)
	} else { // a further design leaves these three as they are
		differential(t, year.Yield, designs[:18], 8*time.Hour, 5, 14, 19)
	}
}

// The same holds for the work behind the answers.
func TestDifferentialOfFulfilled(t *testing.T) {
	tier.Middle(t)
	if scenariotest.Long() {
		differential(t, year.Fulfilled, deferring, 20*time.Hour, upTo(40)...)
	} else {
		differential(t, year.Fulfilled, deferring, 8*time.Hour, 0)
	}
}

func upTo(count uint64) (numbers []uint64) {
	for n := range count {
		numbers = append(numbers, n)
	}
	return numbers
}

// tooRough tells whether a truth cannot tell a factor of two.
func tooRough(truth stats.Interval) bool { return truth.High-truth.Value > 0.4*truth.Value }

// agreement counts how well year agrees with plain runs. Parallel tests may share it.
type agreement struct {
	budget       int64         // of each study
	rescue       time.Duration // 0: the default
	casesForBias int           // fewer comparisons than this cannot bound the bias

	// A truth that rests on a few rare outages is mostly too low, and seldom far too high. Its
	// logarithm is biased, but the sum of many is not. poolsRough judges them by that.
	poolsRough bool

	lock                    sync.Mutex
	overlap, verdicts       int
	logRatios               []float64
	roughYears, roughTruths []float64
}

// compare judges a goal on each side of the truth, and returns the result for the generous one.
func (a *agreement) compare(t *testing.T, text string, seed uint64, of year.Subject, truth stats.Interval) *year.Result {
	generous := decidedWithin(t, text, seed, min(max(2*truth.Value, truth.High), 0.99*year.Minutes), of, a.budget, a.rescue)
	strict := decidedWithin(t, text, seed, truth.Value/2, of, a.budget, a.rescue)
	bad := generous.BadMinutes
	overlaps := bad.Low <= truth.High && truth.Low <= bad.High
	t.Logf("truth %.0f [%.0f, %.0f], year %.0f [%.0f, %.0f] + %.0f, overlap %t, met %t, missed %t, work %d %s",
		truth.Value, truth.Low, truth.High, bad.Value, bad.Low, bad.High, generous.Omitted.BadMinutes, overlaps, generous.Met, strict.Missed, generous.Work, generous.Unknown.What)
	if generous.Missed || strict.Met {
		t.Errorf("a verdict is wrong in %s", text)
	} else if !overlaps || !generous.Met || !strict.Missed {
		t.Log(text)
	}
	a.lock.Lock()
	defer a.lock.Unlock()
	a.overlap += count(overlaps)
	a.verdicts += count(generous.Met) + count(strict.Missed)
	if a.poolsRough && tooRough(truth) {
		a.roughYears, a.roughTruths = append(a.roughYears, bad.Value), append(a.roughTruths, truth.Value)
	} else {
		a.logRatios = append(a.logRatios, math.Log(bad.Value/truth.Value))
	}
	return generous
}

// check applies the gates on overlap, decided goals and bias to all comparisons.
func (a *agreement) check(t *testing.T) {
	all := len(a.logRatios) + len(a.roughTruths)
	if all == 0 {
		t.Skip("no scenario is selected")
	}
	bias := stats.Mean(a.logRatios, 0.95)
	t.Logf("of %d: %d overlap; %d of %d goals are decided; year / truth is %.3f [%.3f, %.3f]",
		all, a.overlap, a.verdicts, 2*all, math.Exp(bias.Value), math.Exp(bias.Low), math.Exp(bias.High))
	indecisive := 100*a.verdicts < 80*2*all
	if focus.Limited() { // how much can be decided depends on the kind
		indecisive = a.verdicts == 0
	}
	if indecisive {
		t.Error("too few goals are decided")
	}
	if focus.TooFew(a.overlap, all, 93) {
		t.Error("too few intervals overlap")
	}
	// Two wide intervals overlap even if year is biased. All scenarios together show that.
	// An estimate of zero makes the bounds NaN, which must fail too.
	unbiased := math.Exp(bias.Low) >= 0.9 && math.Exp(bias.High) <= 1.1
	if all >= a.casesForBias && !unbiased {
		t.Error("year may be biased by more than a tenth")
	}
	if all >= a.casesForBias && a.roughTruths != nil {
		pooled := stats.RatioOfSums(a.roughYears, a.roughTruths, 0.95)
		t.Logf("of %d with a rough truth, year / truth is %.3f [%.3f, %.3f]", len(a.roughTruths), pooled.Value, pooled.Low, pooled.High)
		if pooled.Low > 1 || pooled.High < 1 {
			t.Error("year is biased where rare outages decide")
		}
	}
}

func differential(t *testing.T, of year.Subject, tried []design, length time.Duration, numbers ...uint64) {
	agreed := agreement{budget: smallBudget, casesForBias: 100}
	var lock sync.Mutex
	var skipped, skippable int
	compare := func(t *testing.T, text string, n uint64, length time.Duration) (skips bool) {
		truth := plainRun(t, text, n, length, of)
		if tooRough(truth) {
			truth = plainRun(t, text, n, 4*length, of)
		}
		r := agreed.compare(t, text, n, of, truth)
		return r.Skipped > float64(r.Episodes)/6 // ten seconds an episode
	}
	t.Run("each", func(t *testing.T) {
		for _, n := range numbers {
			kind, text := randomScenario(n, tried)
			t.Run(fmt.Sprint(n, "-", kind), func(t *testing.T) {
				focus.Text(t, text+"measure: {to: 1m}")
				t.Parallel()
				skips := compare(t, text, n, length)
				// At these rates a backlog takes minutes to show how it grows, and the fault may be over
				// by then. Longer faults put the skipping of such a scenario to the test as well.
				if !skips && of == year.Fulfilled {
					skips = compare(t, stretched(text), n, stretch*length)
				}
				lock.Lock()
				defer lock.Unlock()
				if t.Log("skips time:", skips); !unskippable.MatchString(text) {
					skipped, skippable = skipped+count(skips), skippable+1
				}
			})
		}
	})
	agreed.check(t)
	t.Logf("%d of %d skip time", skipped, skippable)
	if !focus.Limited() && 100*skipped < 80*skippable { // how much can be skipped depends on the kind
		t.Error("too few skip time")
	}
}

const stretch = 5

// stretched returns a scenario whose faults are longer and rarer by the factor stretch.
func stretched(text string) string {
	rest, faults, _ := strings.Cut(text, "faults:")
	return rest + "faults:" + regexp.MustCompile(`\d+[smh]\b`).ReplaceAllStringFunc(faults, func(span string) string {
		d, _ := time.ParseDuration(span)
		return sim.FormatDuration(stretch * d)
	})
}

func count(holds bool) int {
	if holds {
		return 1
	}
	return 0
}

// unskippable finds the designs whose faults are shorter than the time in which they settle: an
// autoscaler, a limit, or a restore that itself ends the fault.
var unskippable = regexp.MustCompile(`autoscale:|-limit:|shed-at:|delete:`)
