package validate

import (
	"slices"

	"nines/experiments"
	"nines/experiments/run"
	"nines/experiments/stats"
)

// Options say how rows are checked. The zero value is seed 0, one worker a core
// and no mutants.
type Options struct {
	Seed        uint64
	Workers     int64 // runs at a time; 0: one a core
	Mutants     bool  // check, too, that each row notices its mutants
	Interrupted func() bool
	Progress    func(done, total int64) // called after each row

	// untilNoticed ends the mutants of a row with the first that turns it red. Survives says
	// the same, and Row.Mutants lacks the later ones.
	untilNoticed bool
}

// Row is a row that was checked.
type Row struct {
	Table, Name  string
	Replications int64
	Digest       uint64
	Events       uint64
	Claims       []Claim
	Challenged   bool // Mutants tells what came of it
	Mutants      []Mutant
}

// String names the row: "majority/of3-p90".
func (r *Row) String() string {
	if r.Name == "" {
		return r.Table
	}
	return r.Table + "/" + r.Name
}

// Claim is what a row says of one measure, beside what was simulated.
type Claim struct {
	experiments.Closed
	Metric  run.Metric
	Verdict stats.Agreement
}

// Verdict is the worst of the claims. A row without any is undecided.
func (r *Row) Verdict() stats.Agreement {
	verdict := stats.Undecided
	for i, claim := range r.Claims {
		switch {
		case claim.Verdict == stats.Differs:
			return stats.Differs
		case i == 0:
			verdict = claim.Verdict
		case claim.Verdict == stats.Undecided:
			verdict = stats.Undecided
		}
	}
	return verdict
}

// Check runs the rows of some tables, one after the other, and judges them. On
// an interruption it returns sim.ErrInterrupted.
func Check(tables []*Table, o Options) (rows []Row, err error) {
	total, done := int64(0), int64(0)
	for _, t := range tables {
		total += int64(len(t.Rows()))
	}
	for _, t := range tables {
		for i, s := range t.File.Variants {
			if !t.wants(s.Name) {
				continue
			}
			row, err := t.check(i, o)
			if err != nil {
				return rows, err
			}
			rows = append(rows, row)
			if done++; o.Progress != nil {
				o.Progress(done, total)
			}
		}
	}
	return rows, nil
}

const (
	judgedFrom = 10 // replications below which nothing is judged
	growth     = 2  // times as many replications, where they do not decide
	growthMax  = 8  // in all
)

// check runs a row until it is decided, and then its mutants.
func (t *Table) check(variant int, o Options) (Row, error) {
	s := t.File.Variants[variant]
	least := t.File.Study.Replications
	most := growthMax * max(least, judgedFrom)
	closed := s.Closed()
	row := Row{Table: t.Name, Name: s.Name}
	result, err := t.run(s, least, most, o, func(v *run.Variant) bool {
		row.Claims = judge(v, closed)
		return row.Verdict() == stats.Undecided
	})
	if err != nil {
		return row, err
	}
	row.Replications, row.Digest, row.Events = result.Replications, result.Digest, result.Events
	if row.Challenged = o.Mutants; o.Mutants {
		for _, m := range t.File.Mutants {
			mutant, err := t.challenge(m, variant, closed, o)
			if err != nil {
				return row, err
			}
			row.Mutants = append(row.Mutants, mutant)
			if mutant.Red && o.untilNoticed {
				break
			}
		}
	}
	return row, nil
}

// run makes so many replications of a scenario, and more, up to a bound, while
// they leave something open. Those that are made are not made again.
func (t *Table) run(s *experiments.Scenario, least, most int64, o Options, open func(*run.Variant) bool) (*run.Result, error) {
	options := run.Options{Seed: o.Seed, Workers: o.Workers, Interrupted: o.Interrupted, Replications: least}
	for {
		result, err := run.Execute(t.alone(s), options)
		if err != nil {
			return nil, err
		}
		if !open(&result.Variants[0]) || options.Replications >= most {
			return result, nil
		}
		options.Kept = result.Runs
		options.Replications = min(most, max(judgedFrom, growth*options.Replications))
	}
}

// judge holds what is known against what was simulated. What agrees says no more
// than an earlier claim about the same measure does, unless it tells of a fit.
func judge(v *run.Variant, closed []experiments.Closed) (claims []Claim) {
	for _, c := range closed {
		claim := Claim{Closed: c}
		claim.Metric, _ = v.Metric(c.Measure)
		for _, t := range v.Beside([]experiments.Closed{c}) {
			claim.Verdict = t.Verdict
		}
		told := slices.ContainsFunc(claims, func(other Claim) bool { return other.Measure == c.Measure })
		if !told || c.Origin == fitted || claim.Verdict == stats.Differs {
			claims = append(claims, claim)
		}
	}
	return claims
}

// Mutant is a change to a row, and whether the row noticed it.
type Mutant struct {
	Name string
	Red  bool
	Told Claim // the claim that differs, with what the mutant gave
}

// mutantShare is how many of a row's replications a mutant begins with: one
// that is worth its name stands out.
const mutantShare = 8

// challenge runs a mutant of a row against what the row itself claims.
func (t *Table) challenge(m experiments.Mutant, variant int, closed []experiments.Closed, o Options) (Mutant, error) {
	mutant := Mutant{Name: m.Name}
	full := max(t.File.Study.Replications, judgedFrom)
	least := max(judgedFrom, full/mutantShare)
	judged := func(v *run.Variant) bool {
		open := false
		for _, claim := range judge(v, closed) {
			if claim.Verdict == stats.Differs {
				mutant.Red, mutant.Told = true, claim
				return false
			}
			open = open || claim.Verdict == stats.Undecided
		}
		return open
	}
	_, err := t.run(m.Scenarios[variant], least, full, o, judged)
	return mutant, err
}

// Survives tells whether a row that was challenged noticed none of its mutants,
// or has none.
func (r *Row) Survives() bool {
	for _, m := range r.Mutants {
		if m.Red {
			return false
		}
	}
	return true
}
