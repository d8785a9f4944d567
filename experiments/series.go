package experiments

import (
	"slices"
	"time"

	"nines/experiments/stats"
	"nines/sim"
)

// Series is what a figure needs of each run beyond the measures: one of them
// over time, or the distribution of the values that it sums up.
type Series struct {
	Name       string // canonical: "yield(left) by 1s", "distribution of latency(left)", "yield(left) by batch"
	Expression Expression
	Bucket     time.Duration // of time; 0: a distribution, or batches
	Batches    int64         // of the steady state; 0: none

	// Of computes what is none of these; nil: it is.
	Of   func(e Expression, o *Observation) []Sample
	Most int64 // samples that it has; 0: as many as a distribution

	// First tells that only the first replication has samples. They describe that one
	// run in a way that Of chooses, and are never pooled.
	First bool
}

// Sample is one number of a series, in integers. Samples of several runs with
// one X are pooled by adding numerators and denominators.
type Sample struct {
	X   int64 // when the bucket begins, or how large the values are, in nanoseconds
	Num int64 // of the measure in its base unit, or how many values there are
	Den int64 // of the measure, or how many values the run has in all; never 0
}

// Evaluate computes the series of one run. A bucket in which the measure has
// no value has no sample.
func (s Series) Evaluate(o *Observation) []Sample {
	switch {
	case s.First && o.Replication > 0:
		return nil
	case s.Of != nil:
		return s.Of(s.Expression, o)
	case s.Batches > 0:
		return s.batches(o)
	case s.Bucket == 0:
		return s.distribution(o)
	}
	var samples []Sample
	window := o.Scenario.Window
	for from := window.From; from < window.To; from = from.Add(s.Bucket) {
		q := s.Expression.Evaluate(o.During(from, from.Add(s.Bucket)))
		if q.Defined() {
			samples = append(samples, newSample(from, q))
		}
	}
	return samples
}

// newSample is the value of a measure in a part of the run.
func newSample(from sim.Time, q Quantity) Sample {
	sample := Sample{X: int64(from.Sub(sim.Start)), Num: q.Num, Den: 1}
	switch {
	case q.Unit.Ratio():
		sample.Den = q.Den
	case q.Unit == Span || q.Unit == Average:
		sample.Den = int64(time.Second)
	}
	return sample
}

// AddSeries adds a series that is not there yet, and returns its name.
func (s *Scenario) AddSeries(series Series) string {
	if !slices.ContainsFunc(s.Series, func(have Series) bool { return have.Name == series.Name }) {
		s.Series = append(s.Series, series)
	}
	return series.Name
}

// What a measure needs besides its value in each run, by what ends the series' name.
const (
	byBatch   = " by batch"
	byRank    = " by rank"
	byContact = " by contact"
)

// The samples of a series by contact: requests that were a client's first after a
// fault, and later ones, with how many of them failed.
const (
	FirstContacts = iota
	LaterContacts
	contacts
)

// AddBehind lets runs keep what the intervals and remarks of measures rest on: batches
// of a steady run and the values behind its percentiles, and who failed after a fault.
func (s *Scenario) AddBehind() {
	for _, e := range s.Measures {
		if s.Window.Steady && e.followed() {
			s.AddSeries(Series{Name: e.Text + byBatch, Expression: e, Batches: s.Window.Batches})
			if e.Args["percentile"] != "" && e.Measure.Values != nil {
				s.AddSeries(Series{Name: e.Text + byRank, Expression: e, Of: Expression.ranks})
			}
		}
		if e.Measure.Contacts != nil && len(s.Faults) > 0 {
			count := func(e Expression, o *Observation) []Sample { return e.Measure.Contacts(o, e.Args) }
			s.AddSeries(Series{Name: e.Text + byContact, Expression: e, Of: count, Most: contacts})
		}
	}
}

// Batches returns the number of the series that has a measure by batches, or -1.
func (s *Scenario) Batches(e Expression) int { return s.series(e.Text + byBatch) }

// Ranks returns the number of the series that has the values behind a percentile in a
// steady state, or -1.
func (s *Scenario) Ranks(e Expression) int { return s.series(e.Text + byRank) }

// Contacts returns the number of the series that tells first requests after a fault
// from later ones, or -1.
func (s *Scenario) Contacts(e Expression) int { return s.series(e.Text + byContact) }

func (s *Scenario) series(name string) int {
	return slices.IndexFunc(s.Series, func(series Series) bool { return series.Name == name })
}

// sizeOfDistribution is how many samples a distribution has, roughly.
const sizeOfDistribution = 1000

// Size returns how many samples a run has of the series at most, or roughly.
func (s Series) Size(w Window) int64 {
	switch {
	case s.Most > 0:
		return s.Most
	case s.Batches > 0:
		return s.Batches
	case s.Bucket == 0:
		return sizeOfDistribution
	}
	return int64((w.Length()-1)/s.Bucket) + 1
}

// distribution counts values, to two figures, so that runs can be put together.
func (s Series) distribution(o *Observation) (samples []Sample) {
	var counted stats.Histogram
	total := int64(0)
	if e := s.Expression; o.Gathered && e.Measure.Summed != nil {
		for value, count := range e.Measure.Summed(o, e.Args).sizes() { // each step lies within one bucket
			counted.Add(value, count)
			total += count
		}
	} else {
		for _, value := range e.Measure.Values(o, e.Args) {
			counted.Add(max(value, 0), 1)
			total++
		}
	}
	for _, b := range counted.Buckets() {
		samples = append(samples, Sample{X: int64(b.Value), Num: b.Count, Den: total})
	}
	return samples
}

// Evaluate computes the measure of one run, or of a part of it. It is Missing if the scenario is Computed.
func (e Expression) Evaluate(o *Observation) Quantity {
	if o.Scenario != nil && o.Scenario.isStandIn {
		return Quantity{Unit: e.Unit(), Missing: true}
	}
	return e.Measure.Evaluate(o, e.Args)
}

// buckets is in how many parts a time line divides the measured window at
// most, unless its figure says how long they are.
const buckets = 60

// Bucket returns the usual length of a time line's parts: 1, 2 or 5 times a
// power of ten.
func (w Window) Bucket() time.Duration {
	least, length := w.Length()/buckets, time.Duration(1)
	for length < least {
		length *= 10
	}
	for _, part := range []time.Duration{5, 2} {
		if finer := length / part; finer >= least && length%part == 0 {
			return finer
		}
	}
	return length
}
