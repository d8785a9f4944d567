package stats

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"

	"nines/experiments/internal/verdicts/method"
	"nines/sim/dist"
)

// Lifetime is how long it took until something ended, such as an outage, or,
// when censored, how long it had lasted when the observation ended.
type Lifetime struct {
	Span     float64 // at least 0
	Censored bool
}

// compare orders by time; what ends at the very time of a censoring ends first.
func (l Lifetime) compare(other Lifetime) int {
	if l.Span == other.Span && l.Censored != other.Censored {
		if other.Censored {
			return -1
		}
		return 1
	}
	return cmp.Compare(l.Span, other.Span)
}

// Survival is the share that lasts longer than a time: an estimate by Kaplan and
// Meier (JASA 53, 1958), who let the censored count for as long as they were
// seen. To leave them out would favour the short ones; to take them as ended
// would too. Censoring must have nothing to do with what is still to come: the
// end of the run is of that kind.
type Survival struct {
	Steps    []Step
	N        int64 // lifetimes, censored ones included
	Censored int64

	sorted []Lifetime
	runs   [][]Lifetime
}

// Step is a time at which some of those still at risk ended. What is censored
// at that very time was still at risk.
type Step struct {
	Time          float64
	AtRisk, Ended int64
	Survival      float64 // share that lasts longer

	variance float64 // of the logarithm of Survival: Greenwood's sum
	sofar    int64   // that ended up to here
}

// KaplanMeier estimates survival from lifetimes in any order, with one slice for
// each run. It keeps the slices. The lifetimes of a sole run count as independent.
func KaplanMeier(runs ...[]Lifetime) *Survival {
	s := &Survival{sorted: slices.Concat(runs...), runs: runs}
	s.N = int64(len(s.sorted))
	slices.SortFunc(s.sorted, Lifetime.compare)
	last := Step{Survival: 1}
	for rest := s.sorted; len(rest) > 0; {
		now := Step{Time: rest[0].Span, AtRisk: int64(len(rest))}
		if !(now.Time >= 0) {
			panic(fmt.Sprintf("stats: a lifetime of %v among %d", now.Time, s.N))
		}
		for len(rest) > 0 && rest[0].Span == now.Time {
			if rest[0].Censored {
				s.Censored++
			} else {
				now.Ended++
			}
			rest = rest[1:]
		}
		if now.Ended > 0 {
			last = now.after(last)
			s.Steps = append(s.Steps, last)
		}
	}
	return s
}

// after returns the step with its share, which is part of that before it.
func (now Step) after(last Step) Step {
	risk, left := float64(now.AtRisk), float64(now.AtRisk-now.Ended)
	now.Survival = last.Survival * (left / risk)
	now.variance = last.variance + float64(now.Ended)/float64(risk*left) // +Inf if none is left
	now.sofar = last.sofar + now.Ended
	return now
}

// Ended is how many lifetimes were seen to their end.
func (s *Survival) Ended() int64 { return s.N - s.Censored }

// At estimates the share that lasts longer than a time. The interval is
// Greenwood's on the scale of log(-log), which keeps it within 0 and 1. Before
// anything has ended, and once nothing is left, it is that of none among those
// at risk (Clopper and Pearson). What is beyond all observation may be 0.
func (s *Survival) At(time, confidence float64) Interval {
	demand(confidence)
	if s.N == 0 {
		return unknown(math.NaN(), 0, noData("nothing was observed")).Within(0, 1)
	}
	i := Interval{Value: 1, High: 1, N: s.N}
	step, found := s.step(time)
	how := "log-log"
	switch {
	case !found:
		i.Low, how = 1-AtMost(0, max(s.atRisk(time), 1), confidence), "none ended by then"
	case step.Survival == 0:
		i.Value, i.High, how = 0, AtMost(0, step.AtRisk, confidence), "none left by then"
	default:
		i.Value = step.Survival
		i.Low, i.High = step.logLog(confidence)
	}
	i = i.With(s.counted(method.Named(how)))
	if step.sofar < few || s.atRisk(time) < few {
		i = i.warned("few ended or left by then")
	}
	if longest := s.longest(); longest.Censored && time > longest.Span {
		i.Low = 0
	}
	return i
}

// logLog returns the ends of Greenwood's interval.
func (now Step) logLog(confidence float64) (low, high float64) {
	hazard := -dist.Log(now.Survival)
	spread := normalReach(confidence) * (math.Sqrt(now.variance) / hazard)
	return dist.Exp(-float64(hazard * dist.Exp(spread))), dist.Exp(-float64(hazard * dist.Exp(-spread)))
}

// step returns the last one at or before a time.
func (s *Survival) step(time float64) (step Step, found bool) {
	after := sort.Search(len(s.Steps), func(i int) bool { return s.Steps[i].Time > time })
	if after == 0 {
		return Step{}, false
	}
	return s.Steps[after-1], true
}

// atRisk counts those seen for longer than a time.
func (s *Survival) atRisk(time float64) int64 {
	return s.N - int64(sort.Search(len(s.sorted), func(i int) bool { return s.sorted[i].Span > time }))
}

// Quantile estimates the time by which a share has ended: 0.5 for the median.
// The interval holds the times at which the interval of the survival does not
// exclude that share (Brookmeyer and Crowley, Biometrics 38, 1982). What was
// not reached before the censoring is +Inf. The interval is wider if the lifetimes
// of a run resemble each other.
func (s *Survival) Quantile(share, confidence float64) Interval {
	demand(confidence)
	if !(share > 0 && share < 1) {
		panic(fmt.Sprintf("stats: the %v quantile of %d lifetimes", share, s.N))
	}
	if s.N == 0 {
		return unknown(math.NaN(), 0, noData("nothing was observed")).Within(0, math.Inf(1))
	}
	left := Round(1 - share)
	i := Interval{Value: math.Inf(1), Low: math.Inf(1), High: math.Inf(1), N: s.N}.With(s.counted(method.Named("log-log").Detailed("inverted")))
	if s.Ended() < few {
		i = i.warned("few ended")
	}
	if s.At(0, confidence).Low <= left {
		i.Low = 0
	}
	for _, step := range s.Steps {
		at := s.At(step.Time, confidence)
		i.Value = firstTime(i.Value, step.Time, at.Value, left)
		i.Low = firstTime(i.Low, step.Time, at.Low, left)
		i.High = firstTime(i.High, step.Time, at.High, left)
	}
	if longest := s.longest(); longest.Censored {
		i.Low = min(i.Low, longest.Span) // nothing is known of what is beyond
	}
	if s.clustered() {
		i = s.widened(i, share, confidence)
	}
	return i
}

// clustered tells whether there are several runs, and one has several lifetimes.
func (s *Survival) clustered() bool {
	return len(s.runs) > 1 && slices.ContainsFunc(s.runs, func(run []Lifetime) bool { return len(run) > 1 })
}

// widened extends the interval of a quantile to Woodruff's (JASA 47, 1952), with runs as
// the samples. A hundred clients that wait for one election show no more than one does.
// Few runs reach into a tail, so the median also helps to judge how much they show.
func (s *Survival) widened(i Interval, share, confidence float64) Interval {
	samples := min(s.effectiveSize(i.Value), s.effectiveSize(s.Time(0.5)))
	half := float64(studentT(confidence, int64(len(s.runs)-1)) * math.Sqrt(share*(1-share)/samples))
	i.Low, i.High = min(i.Low, s.Time(share-half)), max(i.High, s.Time(share+half))
	if share <= half {
		i.Low = 0
	}
	return i
}

// effectiveSize returns how many independent lifetimes would show the share that has ended
// by a time as precisely as the runs do (Kish, 1965). It is +Inf if the runs do not differ.
func (s *Survival) effectiveSize(time float64) float64 {
	var ended Share
	for _, run := range s.runs {
		count := 0.0
		for _, l := range run {
			if !l.Censored && l.Span <= time {
				count++
			}
		}
		ended.Numerators, ended.Denominators = append(ended.Numerators, count), append(ended.Denominators, float64(len(run)))
	}
	if e := ended.estimate(); e.variance > 0 {
		return Round(e.value * (1 - e.value) / e.variance)
	}
	return math.Inf(1)
}

// Time is the time by which a share has ended, without an interval: +Inf if
// that was not seen, and NaN if there are no lifetimes.
func (s *Survival) Time(share float64) float64 {
	time, left := math.Inf(1), Round(1-share)
	if s.N == 0 {
		time = math.NaN()
	}
	for _, step := range s.Steps {
		time = firstTime(time, step.Time, step.Survival, left)
	}
	return time
}

// firstTime is when a falling curve first reaches a level.
func firstTime(before, now, curve, level float64) float64 {
	if math.IsInf(before, 1) && Round(curve) <= level {
		return now
	}
	return before
}

// Longest is for how long something was seen to last at most; 0 if nothing was.
func (s *Survival) Longest() float64 { return s.longest().Span }

// longest is what was observed for the longest time, or nothing.
func (s *Survival) longest() (l Lifetime) {
	if s.N > 0 {
		l = s.sorted[s.N-1]
	}
	return l
}

// counted completes the method of an interval with what it rests on.
func (s *Survival) counted(how method.Method) method.Method {
	return how.After("Kaplan-Meier").Qualified(s.counts())
}
