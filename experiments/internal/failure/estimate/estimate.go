package estimate

import (
	"cmp"
	"math"
	"slices"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/stats"
)

// Estimate is the year of one measure.
type Estimate struct {
	Downtime         // of all lines
	Lines    []*Line // the first is the time without any fault
	Table    *Table

	outageShares map[*modes.Risk]float64 // of the requests that fail while an incident lasts, on average
}

// Line is the estimate of one mode, and of the longer bands that its trials speak for.
type Line struct {
	*Row
	Often modes.Frequency
	Downtime
	Share float64 // of the requests that failed in the sampled steady states; see also ErrorRate

	// What further work could take away, in minutes a year.
	Needed      int            // samples, with which the bounds for few of them go
	Lacking     []float64      // Untried, by group
	Doubts      []ledger.Doubt // Unknown, by sample
	Unchecked   float64        // of Above: by stresses
	Unwitnessed float64        // of Unknown: by more requests during a catching up
	Unlisted    float64        // of Untried: by drawing more incidents
	Undrawn     float64        // the standard error that a longer calendar lowers
	SoakDoubt   ledger.Doubt   // of Unknown: by further soaks

	Holdable    []int // the samples whose lasting state a soak can hold
	SoaksNeeded int   // fair ones, before they replace the share of these samples

	soaked []soakedGroup // whose samples have got the share of their soaks
	rescue time.Duration // that a collapse after one of its incidents lasts
	points []point
	fit    fit
}

// Estimate returns that of a measure.
func (t *Table) Estimate(of Measure) *Estimate {
	e := &Estimate{Table: t, Lines: t.lines(of)}
	for _, l := range e.Lines {
		l.rescue = t.rescue(l)
		if len(l.Samples) == 0 {
			continue
		}
		var usual float64 // the share that fails without a fault, which no other line counts again
		if !l.Calm() {
			usual = e.Lines[0].Minutes / Minutes
			l.addUnknown(t.Facts.MeanLoad())
		}
		t.applySoaks(l, usual)
		l.average()
	}
	e.outageShares = outageShares(e.Lines)
	for _, l := range e.Lines {
		e.addTerms(l, of)
	}
	e.addUp()
	return e
}

func (e *Estimate) addUp() {
	for _, l := range e.Lines {
		e.Downtime = e.Plus(l.Downtime)
	}
	e.clear = e.withoutVague()
}

// withoutVague returns Downtime.clear. Where nothing fails without a fault, no fault alone saves
// downtime, so the doubt about one cannot excuse the others.
func (e *Estimate) withoutVague() *Downtime {
	if e.Lines[0].Minutes > 0 {
		return nil
	}
	var sum Downtime
	var leftOut bool
	for _, l := range e.Lines {
		if l.Alone() && l.Minutes > 0 && l.Interval(stats.Confidence).Low < 0 {
			leftOut = true
		} else {
			sum = sum.Plus(l.Downtime)
		}
	}
	if !leftOut {
		return nil
	}
	return &sum
}

// lines reads the samples. A band of lengths without any goes into the line of the next shorter
// one, if a longer fault would change nothing there but the time that is skipped.
func (t *Table) lines(of Measure) (all []*Line) {
	type family struct {
		modes.Sort
		*modes.Class
	}
	rows, openEnded := slices.Clone(t.Rows), make(map[family]*Line)
	slices.SortStableFunc(rows, func(a, b *Row) int { return a.Band - b.Band })
	for _, r := range rows {
		key := family{r.Sort, r.Class}
		key.Band = 0
		if shorter := openEnded[key]; shorter != nil && len(r.Samples) == 0 && shorter.covers(r.Longest()) {
			shorter.Often = shorter.Often.Plus(r.Frequency())
			continue
		}
		l := &Line{Row: r, Often: r.Frequency()}
		for i, weight := range r.weights() {
			s := &r.Samples[i]
			p := point{Reading: of(&s.Trial), weight: weight, group: s.Group, length: s.Length}
			if !p.Covers(r.Longest()) {
				p.Settled, p.Linear = false, false
			}
			l.points = append(l.points, p)
		}
		all, openEnded[key] = append(all, l), nil
		if l.isOpenEnded() {
			openEnded[key] = l
		}
	}
	return all
}

func (l *Line) covers(length float64) bool {
	return !slices.ContainsFunc(l.points, func(p point) bool { return !p.Covers(length) })
}

func (l *Line) isOpenEnded() bool {
	var linear float64
	for i := range l.points {
		if p := &l.points[i]; p.Settled && !p.Linear {
			return false
		}
		linear += float64(oneIf(l.points[i].Linear) * l.points[i].weight)
	}
	return l.Class != nil && 2*linear >= 1
}

// minutes turns the seconds of one incident into minutes a year.
func (l *Line) minutes(seconds float64) float64 { return l.Often.PerYear * seconds / 60 }

func (l *Line) mean(of func(*point) float64) (mean float64) {
	for i := range l.points {
		mean += float64(l.points[i].weight * of(&l.points[i]))
	}
	return mean
}

// addUnknown adds to the samples what only the row knows: how their lengths compare with the mean,
// what their backlogs cost, and whether a collapse can hide in the time that they have skipped.
func (l *Line) addUnknown(meanLoad float64) {
	known, load := l.catchUps(), l.LeastLoad()
	provocation, _ := l.Provocation()
	for i := range l.points {
		p, s := &l.points[i], &l.Samples[i]
		p.longer = p.length - l.Often.Length
		if l.Class != nil && l.Along == nil && p.Weight > 0 {
			if !l.First.Planned() { // it strikes at all hours alike
				p.heavier = float64(l.Often.Length * (p.Weight - meanLoad))
			}
			p.longer = float64(p.Weight*p.longer) + p.heavier
		}
		lacking := max(0, -p.longer)
		backlog, guess := s.Backlog, float64(oneIf(p.CatchUp)*s.Backlog.Harm(s.Backlog.Unfilled))
		if likely, _, _ := known.harm(backlog); p.CatchUp && l.Alone() {
			p.Seconds, guess = p.Seconds+(likely-guess), likely
		}
		p.Linear = p.Linear && guess == 0
		if p.Linear && backlog.Filled+backlog.Unfilled > 0 {
			backlog.Unfilled = max(0, backlog.Unfilled-p.longer)
		}
		_, most, unsampled := known.harm(backlog)
		p.Add(ledger.Doubt{More: max(0, most-guess), Less: guess, Why: ledger.WhyBacklog})
		l.Unwitnessed += l.minutes(float64(p.weight * unsampled))
		if hidden := p.Thinned; s.Load < load {
			if load >= steady.Throughout && p.Steady > 0 {
				hidden += float64((p.Steady + lacking) * (1 - max(0, p.share())))
			}
			d := ledger.Doubt{More: min(hidden, l.Often.Exposure+max(0, p.longer)), Why: provocation.Why()}
			if load == steady.Always {
				d.Less, d.Why = max(0, p.Lasting), ledger.WhyErratic
			}
			p.Add(d)
		}
	}
}

// Enough samples give a variance that Student's t can be trusted with.
const Enough = 5

// average sets the estimate.
func (l *Line) average() {
	shares, _ := l.Groups()
	l.fit = fitOf(l.points, len(shares), l.Often.Length)
	l.Minutes = l.minutes(l.fit.mean)
	if steady := l.mean(func(p *point) float64 { return p.Steady }); steady > 0 && !l.Calm() {
		l.Share = l.mean(func(p *point) float64 { return p.Lasting }) / steady
	}
}

func (l *Line) hasVariance() bool {
	return len(l.points) >= Enough || l.Calm() && len(l.points) >= enoughCalm
}

// requests returns how many independent ones stand for the lasting state.
func (l *Line) requests() (count float64) {
	for i := range l.points {
		count += l.points[i].Sampled
	}
	for i := range l.Soaks {
		count += float64(oneIf(l.Holdable != nil) * l.Soaks[i].Sampled)
	}
	return count
}

// oneMoreTrial returns by how much one more sample that costs nothing would move the estimate. A few may
// agree by chance. Where chance chooses no target, that is only about the failover, and what a short fault lacks of it.
func (l *Line) oneMoreTrial() float64 {
	differs := l.Minutes
	if l.Class != nil && l.Along == nil {
		differs = l.minutes(float64(oneIf(l.fit.measured) * (l.fit.mean - float64(l.fit.slope*l.Often.Length))))
	}
	return math.Abs(differs) / float64(len(l.points)+1)
}

// couldOnlyDoLess tells whether other targets could not do more harm than those of the samples.
func (l *Line) couldOnlyDoLess() bool { return l.Class == nil && l.isOutage() }

// isOutage tells whether in each sample all requests failed for as long as the faults lasted, and no longer.
func (l *Line) isOutage() bool {
	return !slices.ContainsFunc(l.points, func(p point) bool { return math.Abs(p.Seconds-p.length) > (1-whole)*l.Often.Length })
}

// Difference returns how much more downtime b has than a. Samples of the same mode and world are
// paired, because they meet the same weather.
func Difference(a, b *Estimate, confidence float64) Interval {
	d := b.Plus(Downtime{
		Minutes: -a.Minutes, moments: moments{a.Variance, -a.third, a.vague}, Above: a.Below, Below: Hypot(a.Above, a.Unsampled),
		SoakAbove: a.SoakBelow, SoakBelow: a.SoakAbove,
		Untried: a.Guessed, Guessed: a.Untried, Unknown: ledger.Doubt{More: a.Unknown.Less, Less: a.Unknown.More},
	})
	unpaired := d.Variance
	for _, x := range a.Lines {
		i := slices.IndexFunc(b.Lines, func(y *Line) bool { return y.ID() == x.ID() })
		if i < 0 || min(len(x.points), len(b.Lines[i].points)) < Enough {
			continue
		}
		for k, y := 0, b.Lines[i]; k < min(len(x.points), len(y.points)); k++ {
			d.Variance -= float64(2 * x.minutes(x.fit.errors[k]) * y.minutes(y.fit.errors[k]))
		}
	}
	left := d.Variance / cmp.Or(unpaired, 1)
	d.vague, d.third = float64(d.vague*left*left), float64(d.third*left*math.Sqrt(max(0, left)))
	return d.Interval(confidence)
}
