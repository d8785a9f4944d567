package answer

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/find"
	"nines/experiments/stats"
)

// ReadFind reads the folder of a search. The registry gives the units that format 1 lacks.
func ReadFind(folder Folder, registry *experiments.Registry) (*Search, error) {
	d, err := parse[Searched](folder, FindFile, "seed", "goal", "status", "zone", "candidates")
	if err != nil {
		return nil, err
	}
	if len(d.Candidates) == 0 || slices.Contains(d.Candidates, nil) {
		return nil, damaged(FindFile, "a candidate is missing")
	}
	if d.Format < 2 {
		if err := d.fromFormat1(folder, registry); err != nil {
			return nil, damaged(FindFile, err.Error())
		}
	}
	r, err := d.result()
	if err != nil {
		return nil, damaged(FindFile, err.Error())
	}
	s := &Search{d.Stamp, r, d.Scenario, uint64(d.Seed), d.Formula, d.Zone, d.Interrupted, d.Assumed, d.RankedCaveats}
	if s.RankedCaveats == nil {
		s.Qualify(new(experiments.File)) // rebuilds them from the result
	}
	return s, nil
}

// result is the inverse of Search.Document. It validates all that the text and the figure rely on,
// because the file may be damaged.
func (d *Searched) result() (r *find.Result, err error) {
	r = &find.Result{Narrow: d.Narrow, Work: d.Work, Skipped: d.Skipped}
	for _, c := range d.Candidates {
		if !c.fitsGoals(len(d.Demands)) || len(c.Settings) != len(d.Paths) {
			return nil, errors.New("a candidate does not have one value for each goal and each path")
		}
		c.upgradeOldFormat(d.restore(c).Quoted())
		r.Candidates = append(r.Candidates, d.restore(c))
		if c.Measured != nil && c.Measured.Rival {
			r.Rivals = append(r.Rivals, r.Candidates[len(r.Candidates)-1])
		}
	}
	if r.Answer, err = d.answer(d.storedAnswer, r); err != nil {
		return nil, err
	}
	r.Next = d.among(r, d.Next)
	estimated := func(c *find.Candidate) bool { return c != nil && c.Estimates != nil }
	nextIsValid := d.Next == nil || estimated(r.Next)
	if c, _ := Chosen(r); !estimated(c) || !nextIsValid {
		return nil, errors.New("the best design or the next has no numbers")
	}
	r.Difference.High = math.Inf(1)
	if b := d.Difference; b != nil {
		r.Difference = inNanoseconds(stats.Interval{Value: float64(b.Value), Low: float64(b.Low), High: float64(b.High)}, d.Demands[0].Unit)
	}
	if d.Nine != nil && r.Best != nil {
		r.Nine = new(find.Answer)
		*r.Nine, err = d.answer(*d.Nine, r)
	}
	return r, err
}

// fitsGoals reports whether c has an estimate and its details for each of n goals, or for none.
func (c *Candidate) fitsGoals(n int) bool {
	allOrNone := len(c.Goals) == 0 || len(c.Goals) == n
	return allOrNone && len(c.Details) == len(c.Goals)
}

// answer restores a find.Answer, and checks that its status follows from its candidates.
func (d *Searched) answer(c storedAnswer, r *find.Result) (find.Answer, error) {
	a := find.Answer{Status: c.Status, Best: d.among(r, c.Best), Open: d.among(r, c.Open)}
	for _, x := range c.Demands { // the stored goals
		if !slices.Contains(unitNames, x.Unit) {
			return a, fmt.Errorf("there is no unit %q", x.Unit)
		}
		a.Goals = append(a.Goals, x.goal().WithZone(d.Zone))
	}
	status := find.Missed
	if a.Open != nil {
		status = find.Undecided
	} else if a.Best != nil {
		status = find.Met
	}
	consistent := a.Status == status && (a.Best == nil || a.Best.Status == find.Met)
	if a.Goals == nil || !consistent {
		return a, errors.New("its verdict does not agree with its candidates")
	}
	return a, nil
}

// among returns the element of r.Candidates that c is a copy of, or nil. JSON repeats candidates
// such as "best" by value, but a find.Result compares them by pointer.
func (d *Searched) among(r *find.Result, c *Candidate) *find.Candidate {
	for i, listed := range d.Candidates {
		twin := c == d.Next && r.Candidates[i] == r.Best // --vary may name a value twice
		same := c != nil && maps.Equal(listed.Settings, c.Settings) && listed.Status == c.Status
		if same && !twin {
			return r.Candidates[i]
		}
	}
	return nil
}

// restore is the inverse of candidateOf. The result has no scenario, so it can only be displayed.
func (d *Searched) restore(c *Candidate) *find.Candidate {
	one := &find.Candidate{File: &experiments.File{Name: d.Scenario}, Status: c.Status, Caveat: c.Caveat, Collapse: c.Collapse, NamedCollapse: c.NamedCollapse, Caveats: c.caveats()}
	for _, path := range d.Paths {
		one.Settings = append(one.Settings, experiments.Setting{Path: path, Text: c.Settings[path]})
	}
	if c.Cost != nil {
		one.Cost = *c.Cost
	}
	if c.Measured != nil {
		one.Price = c.Measured.restore(one.Cost)
	}
	if c.Why != "" {
		one.Err = errors.New(c.Why)
	}
	for i, more := range c.Details {
		e := find.Estimate{Interval: inNanoseconds(c.Goals[i].Interval, d.Demands[i].Unit), Unseen: float64(more.Unseen), Risk: more.Risk, Mode: more.Mode, Computed: more.Computed, LongRun: more.LongRun, Why: more.Why}
		if f := more.Failing; f != nil { // 1 minus the estimate
			e.Value, e.Low, e.High = withComplementDigits(e.Value, f.Value), withComplementDigits(e.Low, f.High), withComplementDigits(e.High, f.Low)
		}
		if i == len(c.Details)-1 {
			e.Remarks = c.Remarks
		}
		one.Estimates = append(one.Estimates, e)
	}
	return one
}

// withComplementDigits recovers the precision that a share near 1 lost when it was stored with nine
// digits. It returns 1 - failing, if that agrees with share to those digits.
func withComplementDigits(share float64, failing stats.Number) float64 {
	if exact := 1 - float64(failing); math.Abs(exact-share) <= 1e-9 {
		return exact
	}
	return share
}

func inNanoseconds(i stats.Interval, u unitName) stats.Interval {
	i.Value, i.Low, i.High = i.Value*u.factor(), i.Low*u.factor(), i.High*u.factor()
	return i
}
