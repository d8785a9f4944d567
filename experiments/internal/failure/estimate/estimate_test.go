package estimate

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes/modestest"
	"nines/experiments/internal/failure/trial"
)

// crashes returns a table without trials.
func crashes(machines int64) *Table {
	t := &Table{Facts: trial.Facts{Sites: 1}, Rescue: 30 * time.Minute}
	t.Update(modestest.Crashes(machines))
	return t
}

// add gives the crashes a sample with a failover of some seconds, and a share that fails from then on.
func add(t *Table, group int, failover, share float64) {
	const length, transient = 1000, 100
	s := Sample{Group: group}
	s.Draft = t.Rows[1].Take()
	s.Length, s.Yield = length, ledger.Harm{Seconds: failover + share*length, Lasting: share * (length - transient)}
	s.Course = trial.Course{Transient: transient, Steady: length - transient, Weight: 1, Sampled: 1e9, Settled: true, Linear: true}
	t.Rows[1].Samples = append(t.Rows[1].Samples, s)
}

func provoke(r *Row, outcome trial.Outcome) {
	var s trial.Trial
	s.Stress, s.Provocation.Outcome = &trial.Stress{Provoke: true}, outcome
	r.Stresses = append(r.Stresses, s)
}

// The crash of the only machine stops all requests. Two trials of any length tell the year.
func Example() {
	table := crashes(1)
	for range 3 {
		fmt.Printf("%.0f\n", table.Estimate(Yield).Lines[1].Interval(0.95))
		add(table, 0, 0, 1)
	}
	// Output:
	// {0 0 120}
	// {120 0 123}
	// {120 117 123}
}

// Three machines are down for 360 minutes a year, and in transients for 10.
func TestBoundsOfAClass(t *testing.T) {
	for name, c := range map[string]struct {
		groups          []int
		failover, share float64
		want            Interval
	}{
		"two machines are untried":        {[]int{0}, 0, 0, Interval{0, 0, 240}},
		"more of one do not try another":  {[]int{0, 0, 0, 0, 0, 1}, 0, 0, Interval{0, 0, 120}},
		"no request has failed":           {[]int{0, 1, 2}, 0, 0, Interval{0, 0, 0}},
		"three failovers bound no fourth": {[]int{0, 1, 2}, 10, 0, Interval{1, 0, 1 + 9*0.632}},
		"five do":                         {[]int{0, 1, 2, 0, 1}, 10, 0, Interval{1, 1 - 2.776/6, 1 + 2.776/6}},
		"a partial share needs five":      {[]int{0, 1, 2}, 0, 0.5, Interval{180, 0, 180 + 180*0.632}},
		"and then it holds":               {[]int{0, 1, 2, 0, 1}, 0, 0.5, Interval{180, 180, 180}},
	} {
		table := crashes(3)
		for _, group := range c.groups {
			add(table, group, c.failover, c.share)
		}
		got := table.Estimate(Yield).Lines[1].Interval(0.95)
		if math.Abs(got.Value-c.want.Value)+math.Abs(got.Low-c.want.Low)+math.Abs(got.High-c.want.High) > 0.1 {
			t.Errorf("%s: %.2f, want %.2f", name, got, c.want)
		}
	}
}

// One harmless sample has skipped 3,500 of 3,600 seconds. A collapse after it would last 30 minutes.
func TestWhatAProvocationSettles(t *testing.T) {
	const skipped, rescue = 2 * 3500.0 / 60, 2 * 30 * 0.95
	for _, c := range []struct {
		healthy, degraded trial.Outcome
		high, omitted     float64
	}{
		{trial.Recovers, trial.Unprovoked, 0, skipped + rescue},
		{trial.Recovers, trial.Recovers, 0, 0},
		{trial.Collapses, trial.Recovers, 0, rescue},
		{trial.Recovers, trial.Collapses, skipped, rescue},
	} {
		table := crashes(1)
		add(table, 0, 0, 0)
		if provoke(table.Rows[0], c.healthy); c.degraded != trial.Unprovoked {
			provoke(table.Rows[1], c.degraded)
		}
		l := table.Estimate(Yield).Lines[1]
		if got := l.Interval(0.95); got.Low != 0 || math.Abs(got.High-c.high) > 0.1 || math.Abs(l.Omitted()-c.omitted) > 0.1 {
			t.Errorf("%+v: %.1f, and %.1f omitted", c, got, l.Omitted())
		}
	}
}

// Both backlogs are worked off too fast for a request to fail in a trial. Only the one behind
// which requests wait must keep its whole bound.
func TestOnlyRequestsThatPassClearACatchingUp(t *testing.T) {
	for delayed, want := range map[int64]float64{0: 0.03 * 10, 10: 10} {
		var one Sample
		one.Backlog = trial.Backlog{Filled: 100, Unfilled: 10_000, Drained: 0.1, Sent: 10, Delayed: delayed}
		r := &Row{Samples: slices.Repeat([]Sample{one}, 10)}
		if _, most, _ := r.catchUps().harm(one.Backlog); math.Abs(most-want) > 0.01 {
			t.Errorf("with %d of 10 delayed: %v bad seconds, want %v", delayed, most, want)
		}
	}
}

// At 1.5 times the mean load half of the requests fail, and at half of it none does. So 37.5% of
// all requests fail during a crash, and not 25%.
func TestBusyHoursWeighMore(t *testing.T) {
	table := crashes(1)
	for i := range 10 {
		weight, share := 0.5+float64(i%2), 0.5*float64(i%2)
		add(table, 0, 0, share)
		s := &table.Rows[1].Samples[i]
		s.Weight, s.Steady, s.Yield = weight, weight*s.Steady, s.Yield.Times(weight)
	}
	if got := table.Estimate(Yield).Lines[1].Minutes; math.Abs(got-0.375*120) > 0.01 {
		t.Errorf("%v minutes, want 45", got)
	}
}

// A stress that leaves time unknown warns of a worse state only if the samples know of no such time. Where
// they do, unsimulatedTime has it already.
func TestADoubtOfAStressIsNotChargedTwice(t *testing.T) {
	doubt := ledger.Doubt{More: 1, Why: ledger.WhyErratic}
	for name, c := range map[string]struct {
		ofSample ledger.Doubt
		above    float64
	}{
		"only the stress has one": {ledger.Doubt{}, 60 * UnseenIn(Enough)}, // the half that succeeds, of 120 minutes
		"a sample has one too":    {doubt, 0},
	} {
		table := crashes(1)
		for range Enough {
			add(table, 0, 0, 0.5)
		}
		row := table.Rows[1]
		provoke(row, trial.Recovers)
		row.Stresses[0].Yield.Doubt, row.Samples[0].Yield.Doubt = doubt, c.ofSample
		if got := table.Estimate(Yield).Lines[1].Above; math.Abs(got-c.above) > 1 {
			t.Errorf("%s: further trials could add %.1f minutes, want %.1f", name, got, c.above)
		}
	}
}
