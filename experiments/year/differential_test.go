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

// decided refines a study until its goal is decided, or the budget is used up.
func decided(t *testing.T, text string, seed uint64, minutes float64, of year.Subject) *year.Result {
	const budget = 4 * year.WorkPerSecond
	study, err := year.New(scenario(t, text+"measure: {to: 1m}"), year.Options{Goal: 1 - minutes/year.Minutes, Loads: []string{"users"}, Of: of, Seed: seed, Work: budget, Workers: 1})
	for work := int64(budget / 8); err == nil; work *= 2 {
		if r := study.Result(0.95); r.Met || r.Missed || work > budget {
			if r.Work > budget*3/2 {
				t.Errorf("%d of work, with a budget of %d", r.Work, budget)
			}
			return r.Judged()
		}
		err = study.Refine(work)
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

func differential(t *testing.T, of year.Subject, tried []design, length time.Duration, numbers ...uint64) {
	var lock sync.Mutex
	var overlap, skipped, skippable, verdicts int
	var ratios []float64
	compare := func(t *testing.T, text string, n uint64, length time.Duration) (skips bool) {
		truth := plainRun(t, text, n, length, of)
		if truth.High-truth.Value > 0.4*truth.Value { // too rough to tell a factor of two
			truth = plainRun(t, text, n, 4*length, of)
		}
		generous, strict := decided(t, text, n, min(2*truth.Value, 0.99*year.Minutes), of), decided(t, text, n, truth.Value/2, of)
		bad := generous.BadMinutes
		overlaps := bad.Low <= truth.High && truth.Low <= bad.High
		t.Logf("truth %.0f [%.0f, %.0f], year %.0f [%.0f, %.0f] + %.0f, overlap %t, met %t, missed %t, work %d %s",
			truth.Value, truth.Low, truth.High, bad.Value, bad.Low, bad.High, generous.Omitted.BadMinutes, overlaps, generous.Met, strict.Missed, generous.Work, generous.Unknown.What)
		if generous.Missed || strict.Met {
			t.Errorf("a verdict is wrong in %s", text)
		} else if !overlaps || !generous.Met || !strict.Missed {
			t.Log(text)
		}
		lock.Lock()
		defer lock.Unlock()
		overlap, verdicts = overlap+count(overlaps), verdicts+count(generous.Met)+count(strict.Missed)
		ratios = append(ratios, math.Log(bad.Value/truth.Value))
		return generous.Skipped > float64(generous.Episodes)/6 // ten seconds an episode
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
	if len(ratios) == 0 {
		t.Skip("no scenario is selected")
	}
	all, bias := len(ratios), stats.Mean(ratios, 0.95)
	t.Logf("of %d: %d overlap, %d of %d skip time; %d of %d goals are decided; year / truth is %.3f [%.3f, %.3f]",
		all, overlap, skipped, skippable, verdicts, 2*all, math.Exp(bias.Value), math.Exp(bias.Low), math.Exp(bias.High))
	inefficient := 100*skipped < 80*skippable || 100*verdicts < 80*2*all
	if focus.Limited() { // how much can be skipped and decided depends on the kind
		inefficient = verdicts == 0
	}
	if inefficient || focus.TooFew(overlap, all, 93) {
		t.Error("too few overlap, skip time or are decided")
	}
	// Two wide intervals overlap even if year is biased. All scenarios together show that.
	if all >= 100 && (math.Exp(bias.Low) < 0.9 || math.Exp(bias.High) > 1.1) {
		t.Error("year may be biased by more than a tenth")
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
