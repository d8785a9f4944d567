package year

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/stats"
	"nines/sim/dist"

	"gonum.org/v1/gonum/stat/distuv"
)

// Estimate is a value with its confidence interval.
type Estimate struct {
	Value float64 `json:"value"`
	Low   float64 `json:"low"`
	High  float64 `json:"high"`
}

// Result is what a study knows of a year.
type Result struct {
	Goal         float64  `json:"goal"`
	Budget       float64  `json:"budget"` // bad minutes that the goal allows; 0 without a goal
	Availability Estimate `json:"availability"`
	BadMinutes   Estimate `json:"badMinutes"`
	Risks        []Risk   `json:"risks"` // the most costly first
	Omitted      struct {
		BadMinutes float64 `json:"badMinutes"` // that collapses and rare failures could cost which no episode has shown
	} `json:"omitted"`
	OmittedIsCalm bool `json:"omittedWithoutFault,omitempty"` // rare failures without a fault could cost more than collapses

	Unknown struct {
		BadMinutes float64 `json:"badMinutes"`     // of the upper bound: time that was not awaited or not sampled
		What       string  `json:"what,omitempty"` // most of it is; empty if it hardly matters
	} `json:"unknown,omitzero"`

	// Met includes what is Omitted. If the goal is neither met nor missed, it is undecided.
	Met    bool `json:"met"`
	Missed bool `json:"missed"`

	// Fulfilled has the same numbers for the work that ends well, and its own verdict. It is nil if
	// that cannot differ from the answers. Met and Missed above follow it, unless the goal is YieldOnly.
	Fulfilled *Result `json:"fulfilled,omitempty"`
	YieldOnly bool    `json:"yieldOnly,omitempty"`
	Rules     []Rule  `json:"rules,omitempty"` // by Options.Rules; Met and Missed do not include them

	LossInterval *Estimate `json:"losses,omitempty"` // of Losses; nil if nothing keeps data

	Losses   float64  `json:"lossesPerYear"` // incidents that lose acknowledged data
	Episodes int64    `json:"episodes"`
	Requests int64    `json:"requestsWithoutFault"` // about how many were simulated
	Method   string   `json:"method"`
	Remarks  []string `json:"remarks,omitempty"`

	Differences []string `json:"differences,omitempty"` // from real products, that episodes have met

	// Caveats are the Remarks and Differences as values. Fulfilled has none of its own.
	Caveats caveat.List `json:"rankedCaveats,omitempty"`

	Skipped      float64 `json:"skippedMinutes,omitempty"` // of all episodes, that were not simulated at the full load
	Work         int64   `json:"work,omitempty"`           // that was done
	WorkToDecide int64   `json:"workToDecide,omitempty"`   // a rough guess; 0 if the goal is decided, or no budget helps
	Advice       string  `json:"advice,omitempty"`         // what would decide the goal

	unknown cause // that Unknown.What puts in words; nil in a result that was read from JSON
}

// Judged returns the result whose numbers decide the goal: r itself, or its Fulfilled.
func (r *Result) Judged() *Result {
	if r.Fulfilled == nil || r.YieldOnly {
		return r
	}
	return r.Fulfilled
}

// UnknownNote begins each UnknownRemark.
const UnknownNote = "Not simulated: "

// UnknownRemark says in a sentence what is unknown.
func (r *Result) UnknownRemark() string {
	return caveat.New(caveat.NotSimulated, nil, r.Unknown.What).String()
}

// Risk is one row of a result. A row of faults that meet has only what the meeting adds. That
// is negative where two outages overlap.
type Risk struct {
	Name       string   `json:"name"`
	Meeting    bool     `json:"meeting"`
	PerYear    float64  `json:"perYear"` // 0 for the time without any fault
	BadMinutes Estimate `json:"badMinutes"`
	Share      float64  `json:"share"` // of the budget, or of all bad minutes if there is no goal
	Losses     float64  `json:"lossesPerYear"`
	Episodes   int64    `json:"episodes"`

	LossInterval *Estimate `json:"losses,omitempty"` // as in a Result
	Cause        Cause     `json:"cause,omitzero"`
}

// Cause names the faults of a row. It is zero for the time without any fault, and where three or more meet.
type Cause struct {
	Fault string `json:"fault"`
	With  string `json:"with,omitempty"`  // another fault that meets or follows it
	Twice bool   `json:"twice,omitempty"` // it hits two targets at once, by chance or by a common cause
}

func (s *Study) budget() float64 {
	if s.Goal == 0 {
		return 0
	}
	return stats.Round((1 - s.Goal) * Minutes)
}

// Result returns the estimate so far, with two-sided intervals at a confidence such as 0.95.
func (s *Study) Result(confidence float64) *Result {
	r := s.result(confidence)
	if s.followed != nil {
		r.Fulfilled, r.YieldOnly = s.fulfilled().result(confidence), s.Of == Yield
	}
	if work := r.Judged(); work != r {
		// The bounds of the yield hold for the work, too, and chance must not let it look better.
		work.Missed = work.Missed || r.Missed
		if work.Met = work.Met && r.Met; work.Missed {
			work.WorkToDecide, work.Advice = 0, ""
		} else if work.Advice == "" {
			work.WorkToDecide, work.Advice = r.WorkToDecide, r.Advice
		}
		r.Met, r.Missed, r.WorkToDecide, r.Advice = work.Met, work.Missed, work.WorkToDecide, work.Advice
	}
	var differences caveat.List
	for _, row := range s.rows {
		for i := range row.episodes {
			differences = differences.With(row.episodes[i].differences...)
		}
	}
	r.Differences = differences.Strings()
	_, stocks := s.scarcest()
	r.Caveats = slices.Concat(s.remarks, stocks, differences).Ranked()
	for i := range s.Rules {
		r.Rules = append(r.Rules, s.verdict(i, confidence))
	}
	return r
}

// result returns the estimate of one view.
func (s *Study) result(confidence float64) *Result {
	t := s.totals()
	bad := t.bounds(confidence).within(0, Minutes)
	good := func(minutes float64) float64 { return 1 - minutes/Minutes }
	_, stocks := s.scarcest()
	result := &Result{
		Goal: s.Goal, Budget: s.budget(), BadMinutes: bad, Availability: Estimate{good(bad.Value), good(bad.High), good(bad.Low)},
		Method: "stratified jackknife, t corrected for skewness", Remarks: s.remarks.With(stocks...).Strings(), Work: s.Work(),
	}
	result.Omitted.BadMinutes, result.Unknown.BadMinutes = stats.Round(min(t.unseen, Minutes-bad.High)), stats.Round(min(t.more, Minutes-bad.Value))
	result.OmittedIsCalm, result.LossInterval = t.calm, s.lossInterval(s.rows, confidence)
	result.Met, result.Missed = s.Goal > 0 && bad.High+t.unseen <= result.Budget, s.Goal > 0 && bad.Low > result.Budget
	if t.more+t.less > max(bad.Value/20, result.Budget/20, 0.1) {
		result.unknown = cmp.Or[cause](t.why, noEpisodeWhy)
		result.Unknown.What = result.unknown.String()
	}
	if s.Goal > 0 && !result.Met && !result.Missed {
		work, why := s.toDecide(t, bad)
		result.WorkToDecide, result.Advice = work, advice(work, why)
	}
	for _, bands := range s.shown() {
		row := s.risk(bands, confidence)
		row.Share = stats.Round(row.BadMinutes.Value / cmp.Or(result.Budget, bad.Value, 1))
		result.Losses, result.Episodes = stats.Round(result.Losses+row.Losses), result.Episodes+row.Episodes
		result.Risks = append(result.Risks, row)
	}
	for _, r := range s.rows {
		for i := range r.episodes {
			if result.Skipped += r.episodes[i].skipped / 60; r.calm() {
				result.Requests += dist.Saturate(r.episodes[i].sampled)
			}
		}
	}
	result.Skipped = stats.Round(result.Skipped)
	slices.SortStableFunc(result.Risks, func(a, b Risk) int { return cmp.Compare(b.BadMinutes.Value, a.BadMinutes.Value) })
	return result
}

// shown returns the rows that differ only in their band, for each line of a result.
func (s *Study) shown() (all [][]*row) {
	for _, r := range s.rows {
		i := slices.IndexFunc(all, func(bands []*row) bool { return bands[0].line() == r.line() })
		if i < 0 {
			i, all = len(all), append(all, nil)
		}
		all[i] = append(all[i], r)
	}
	return all
}

func (s *Study) risk(bands []*row, confidence float64) Risk {
	t := s.totals(bands...)
	one, negative := Risk{Name: bands[0].String(), Cause: bands[0].cause(), Meeting: bands[0].meeting(), LossInterval: s.lossInterval(bands, confidence)}, false
	for _, r := range bands {
		var losses float64
		for _, e := range r.episodes {
			losses, negative = losses+float64(e.lost*s.perYear(r))/float64(len(r.episodes)), negative || e.bad < 0
		}
		one.PerYear, one.Losses, one.Episodes = one.PerYear+s.perYear(r), one.Losses+max(0, losses), one.Episodes+int64(len(r.episodes))
	}
	if t.value == 0 { // the total allows for it
		t.untried = 0
	}
	if one.BadMinutes = t.bounds(confidence); !negative {
		one.BadMinutes = one.BadMinutes.within(0, Minutes)
	}
	if one.PerYear, one.Losses = stats.Round(one.PerYear), stats.Round(one.Losses); bands[0].calm() {
		one.PerYear = 0
	}
	return one
}

// interval is Student's, made longer on the side of the skew by the first term of the
// Cornish–Fisher expansion (Johnson, JASA 1978).
func (a sum) interval(confidence float64) Estimate {
	var half, skew float64
	if a.variance > 0 {
		t := stats.Round(distuv.StudentsT{Sigma: 1, Nu: max(1, min(a.variance/(a.doubt/a.variance), 1e4))}.Quantile((1 + confidence) / 2))
		z := stats.Round(distuv.UnitNormal.Quantile((1 + confidence) / 2))
		half, skew = float64(t*math.Sqrt(a.variance)), a.third/a.variance*(float64(2*z*z)+1)/6
	}
	return Estimate{stats.Round(a.value), stats.Round(a.value - half + min(0, skew)), stats.Round(a.value + half + max(0, skew))}
}

func (e Estimate) within(low, high float64) Estimate {
	return Estimate{max(low, min(e.Value, high)), max(low, min(e.Low, high)), max(low, min(e.High, high))}
}

// Difference returns how many more bad minutes a year b has than a. Episodes of the same row and
// number are paired: with one seed they meet the same weather.
func Difference(a, b *Study, confidence float64) Estimate {
	a, b = a.judged(), b.judged()
	first, second := a.totals(), b.totals()
	d := second.plus(sum{-first.value, first.variance, -first.third, first.doubt})
	unpaired := d.variance
	for _, r := range a.rows {
		if i := slices.IndexFunc(b.rows, func(other *row) bool { return other.name() == r.name() }); i >= 0 {
			x, y, scale := r.fit().errors, b.rows[i].fit().errors, a.perYear(r)*b.perYear(b.rows[i])/3600
			for k := range min(len(x), len(y)) {
				d.variance -= float64(2 * scale * x[k] * y[k])
			}
		}
	}
	left := d.variance / cmp.Or(unpaired, 1)
	d.doubt, d.third = float64(d.doubt*left*left), float64(d.third*left*math.Sqrt(max(0, left)))
	e := d.interval(confidence)
	return Estimate{e.Value, stats.Round(e.Low - second.less - first.more), stats.Round(e.High + second.more + first.less)}
}
