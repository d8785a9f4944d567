package grade

import (
	"fmt"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/sim"
)

const (
	// Seeds are exchangeable. So the chance that a teacher's seed is the only one of twenty that
	// misses is at most 1 in 20, whatever the distribution.
	seedsLeast = 19
	// Without a miss in so many seeds, less than 1 in 20 misses, at a confidence of 95%.
	seedsMost = 59
	// seedsMissed are enough to say how often a goal is missed.
	seedsMissed = 10
	// seedsSame are enough to see that nothing in a trial seems to be random.
	seedsSame = 3
	// otherSeeds is where they begin. They are always the same, so that no seed of the student's
	// gets rid of a warning.
	otherSeeds = 1 << 40

	// Work is counted in events, so that all machines come to the same warnings. Seeds beyond the
	// least are tried until workUsual is spent, and even the least only until workMost is.
	workUsual = 9_000_000
	workMost  = 4 * workUsual
	workOfRun = 1000 // to build its world and to measure it
)

// trial is one of an exam, with what other seeds have made of it.
type trial struct {
	exam    *experiments.File // without the other trials
	work    uint64            // for one seed
	timing  uint64            // of a run with the first seed
	random  bool              // another seed has made a difference, or a fault has found nobody to hit
	results [][]result        // by goal, then seed
}

// result is a goal with one seed.
type result struct {
	run.Expectation
	low, high float64 // of the interval by which it was judged
}

// Confirm judges a file that has passed again, with other seeds. It returns a warning for each goal
// that a teacher's seed may well miss. It tells how many seeds it has tried, and of how many.
func Confirm(challenge *experiments.File, name string, raw []byte, reg *experiments.Registry, workers int64, tell func(done, total int64)) ([]string, error) {
	h, err := read(challenge, name, raw, reg)
	if err != nil {
		return nil, err
	}
	exam, err := h.exam()
	if err != nil {
		return nil, err
	}
	var trials []*trial
	for _, s := range exam.Variants {
		one := *exam
		one.Variants, s.Compact = []*experiments.Scenario{s}, true // a browser has little memory
		trials = append(trials, &trial{exam: &one})
	}
	done, spent := int64(0), uint64(0)
	for total := int64(seedsLeast); done < total; total = planned(trials, done, spent) {
		tell(done, total)
		for _, t := range trials {
			if t.rests(done) {
				continue
			}
			if err := t.try(run.Options{Seed: otherSeeds + uint64(done), Workers: workers}); err != nil {
				return []string{"with another seed, a run ends with an error: " + invalid(name, err).Reasons[0]}, nil
			}
			spent += t.work
		}
		done++
	}
	return warnings(trials, done, len(h.challenge.Trials) > 0), nil
}

// planned returns how many seeds are to be tried in all.
func planned(trials []*trial, done int64, spent uint64) int64 {
	work, most := uint64(1), int64(seedsMost)
	for _, t := range trials {
		if !t.rests(done) {
			work += t.work
		}
		if slices.ContainsFunc(t.results, func(all []result) bool { return misses(all) > 0 }) {
			most = seedsMissed
		}
	}
	within := func(budget uint64) int64 { return done + int64((budget-min(budget, spent))/work) }
	return min(most, max(within(workUsual), min(seedsLeast, within(workMost))))
}

// rests tells whether a trial needs no more seeds. One that has run alike with all may
// still depend on a rare draw, so it goes on while that is cheap.
func (t *trial) rests(done int64) bool {
	return !t.random && done >= seedsSame && uint64(done)*t.work > workUsual/20
}

// try judges the trial with one more seed.
func (t *trial) try(o run.Options) error {
	var timing uint64
	o.First = func(s *experiments.Scenario, world sim.Options) (*experiments.Observation, error) {
		seen, err := s.Run(world)
		if err == nil {
			timing = timingOf(seen)
		}
		return seen, err
	}
	r, err := run.Execute(t.exam, o)
	if err != nil {
		return err
	}
	v := r.Variants[0]
	if t.results == nil {
		t.work, t.timing, t.results = r.Events+workOfRun*uint64(len(r.Runs)), timing, make([][]result, len(v.Expectations))
	}
	t.random = t.random || timing != t.timing || len(v.Unstruck) > 0
	for i, x := range v.Expectations {
		low, high := v.Metrics[x.Metric].Bounds()
		t.results[i] = append(t.results[i], result{x, low, high})
		t.random = t.random || low != t.results[i][0].low || high != t.results[i][0].high
	}
	return nil
}

// timingOf sums up when clients were answered, and how. The digest also covers which user asked,
// and that is always drawn. It stands in where there are no clients, or where keys and values count.
func timingOf(o *experiments.Observation) uint64 {
	var d sim.Digest
	d.Word(o.Events)
	for _, load := range o.Loads {
		for _, e := range load.Operations {
			d.Word(uint64(e.Return))
			d.Word(uint64(e.Outcome))
		}
	}
	if len(o.Loads) == 0 || o.Loads[0].Operations == nil || o.Scenario.KeepsHistories() {
		return o.Digest
	}
	return d.Sum()
}

func misses(all []result) (n int) {
	for _, r := range all {
		if r.Status != run.Met {
			n++
		}
	}
	return n
}

// warnings names the goals that were missed. If there are none, it says what is still in doubt.
func warnings(trials []*trial, done int64, named bool) []string {
	var missed, near []string
	for _, t := range trials {
		for _, all := range t.results {
			goal := Goal{Text: all[0].Text}
			if named {
				goal.Trial = t.exam.Variants[0].Name
			}
			if n := misses(all); n > 0 {
				missed = append(missed, fmt.Sprintf("%s is not met with %d of %d other seeds", goal.Name(), n, len(all)))
			} else if len(all) >= seedsLeast && len(all) < seedsMost && isNear(all) {
				near = append(near, fmt.Sprintf("%s is met with %d other seeds, but by so small a margin that another seed may fail", goal.Name(), len(all)))
			}
		}
	}
	switch {
	case missed != nil:
		return lines(missed)
	case done < seedsLeast:
		return []string{fmt.Sprintf("the trials are so long that only %d of %d other seeds were tried: try more with nines grade --seed", done, seedsLeast)}
	}
	return lines(near)
}

// isNear tells whether the spread between seeds lets one in a hundred miss a goal that is a number.
func isNear(all []result) bool {
	x := all[0].Expectation.Expectation
	if x.Expression.Unit() == experiments.Judgement {
		return false
	}
	var lows, highs []float64
	for _, r := range all {
		lows, highs = append(lows, r.low), append(highs, r.high)
	}
	low, _ := predicted(lows)
	_, high := predicted(highs)
	if x.Expression.Unit().Percent() {
		high = min(high, 1)
	}
	return judge.Within(x, max(low, 0), high) != judge.Met
}

// predicted returns Student's prediction interval for one more sample, with 1% on each side.
// Positive samples are taken on the log scale, because times and counts lean to the right.
func predicted(samples []float64) (low, high float64) {
	least, most := slices.Min(samples), slices.Max(samples)
	if least == most || math.IsInf(least, 0) || math.IsInf(most, 0) {
		return least, most
	}
	back := func(x float64) float64 { return x }
	if least > 0 {
		for i := range samples {
			samples[i] = math.Log(samples[i])
		}
		back = math.Exp
	}
	mean, wider := stats.Mean(samples, 0.98), math.Sqrt(float64(len(samples)+1))
	return back(mean.Value - wider*(mean.Value-mean.Low)), back(mean.Value + wider*(mean.High-mean.Value))
}
