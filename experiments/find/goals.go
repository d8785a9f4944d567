package find

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/formula"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/run"
	"nines/sim/words"
)

// This file reads and classifies the goals of a search. A design is one configuration under test.
// There are two measures of availability: yield is the share of requests that succeed within the
// deadline, and fulfilled is the share that is completed, including asynchronous work. A declined
// request is refused for a business reason, such as "sold out".

// wanted holds the goals of a search as text. They can be decoded only together with a design,
// because they name its systems and workloads.
type wanted struct {
	written []*document.Node // the user's goals, then the scenario's invariants against data loss
	given   int              // how many of written are the user's
	skipped []string         // the scenario's other expectations, which are not checked
}

// goals collects the goals from the options or, if these have none, from the file's expectations.
// The function yearly reports whether a design's faults are evaluated only over a year, not in
// ordinary runs.
func (o Options) goals(file *experiments.File, designs []*experiments.Scenario, yearly func(*experiments.Scenario) bool) (w wanted, err error) {
	texts, err := o.spelledOut(file, designs, yearly)
	if err != nil {
		return w, err
	}
	for _, text := range texts {
		goal, err := document.Parse("--goal", []byte(text))
		if err != nil {
			return w, err
		}
		w.written = append(w.written, goal.Root)
	}
	if own := file.Written.Get("expect"); texts == nil && own != nil {
		w.written = slices.Clip(own.Items)
	}
	if w.given = len(w.written); w.given == 0 {
		return w, errors.New(`there is no goal: add --goal 99.95%, or --goal "latency(users, p99) < 200ms"`)
	}
	w.addRules(slices.DeleteFunc(slices.Clone(file.Variants), func(s *experiments.Scenario) bool { return o.Variant != "" && s.Name != o.Variant }))
	return w, nil
}

// spelledOut returns o.Goals with each bare percentage expanded into a goal on yield. It adds the
// same goal on fulfilled if the two measures can differ in some design.
func (o Options) spelledOut(file *experiments.File, designs []*experiments.Scenario, yearly func(*experiments.Scenario) bool) (texts []string, err error) {
	var open []string
	for _, l := range file.Variants[0].Loads {
		if l.Open != nil {
			open = append(open, l.Name)
		}
	}
	builtIn := fates.IsFulfilled(experiments.Expression{Measure: o.Registry.Measure("fulfilled", nil)})
	fulfilledMayDiffer := builtIn && slices.ContainsFunc(designs, func(s *experiments.Scenario) bool {
		// Lost writes lower fulfilled only in runs that record histories. A year reports them separately.
		faultsInRecordedRuns := len(s.Faults) > 0 && !yearly(s) && !s.Long() // Long: too many operations to record
		// Stores returns the stores' measures of data loss, and Histories marks those that need the record.
		loses := faultsInRecordedRuns && slices.ContainsFunc(fates.Stores(s), func(lost experiments.Expression) bool { return lost.Measure.Histories })
		// A Flood is traffic that need not be served. Differs: fulfilled can differ from yield.
		mayStayIncomplete := func(l experiments.Load) bool { return l.Open != nil && !l.Flood && fates.Differs(s, l.Name) }
		return loses || slices.ContainsFunc(s.Loads, mayStayIncomplete)
	})
	for _, text := range o.Goals {
		_, bare := formula.Quantity(text)
		switch bound := "(" + strings.Join(open, "+") + ") >= " + text; {
		case !bare:
			texts = append(texts, text)
		case open == nil:
			return nil, fmt.Errorf("the scenario has no open-loop workload to which an availability goal of %s could apply: name a measure in --goal", text)
		case fulfilledMayDiffer:
			texts = append(texts, "yield"+bound, "fulfilled"+bound)
		default:
			texts = append(texts, "yield"+bound)
		}
	}
	return texts, nil
}

// addRules adds the invariants against data loss that all variants share, and records the other
// expectations as skipped. A user's goal on the same measure takes precedence.
func (w *wanted) addRules(variants []*experiments.Scenario) {
	for _, s := range variants {
		for _, x := range s.Expectations {
			lacks := func(other *experiments.Scenario) bool {
				return !slices.ContainsFunc(other.Expectations, func(y experiments.Expectation) bool { return y.Text == x.Text })
			}
			sameMeasure := func(n *document.Node) bool { return n.Text == x.Text || strings.HasPrefix(n.Text, x.Expression.Text) }
			forbidsLoss := contract.IsNever(x) && contract.IsLoss(x.Expression) // as lost(db) = 0 does
			switch {
			case slices.ContainsFunc(w.written, sameMeasure): // already a goal
			case forbidsLoss && !slices.ContainsFunc(variants, lacks):
				w.written = append(w.written, document.NewText(x.Text))
			default:
				w.skipped = words.Once(w.skipped, x.Text)
			}
		}
	}
}

// of returns the goals of a design that was decoded with w.written as its expectations. tolerance is
// by how much a design may miss a goal and still pass. Goal.own marks the scenario's invariants.
func (w wanted) of(design *experiments.File, tolerance float64) (goals []Goal) {
	for i, x := range design.Variants[0].Expectations {
		goals = append(goals, Goal{Expectation: x, zone: tolerance, own: i >= w.given})
	}
	return goals
}

func (g Goal) isFulfilled() bool { return fates.IsFulfilled(g.Expression) }

// namesFault reports whether g is tied to one fault, as yield(users, during cut) is.
func (g Goal) namesFault() bool {
	return g.Expression.Args["when"] != "" || g.Expression.Args["fault"] != ""
}

// mustHoldIndefinitely reports whether g must hold indefinitely, so that rare faults count. A probability and
// a mean time between failures do not, nor does a lifetime: they define their own time horizon.
func (g Goal) mustHoldIndefinitely() bool {
	unit := g.Expression.Unit()
	isProbability, isMeanTimeBetween := unit == experiments.Chance, unit == experiments.Between
	return !g.namesFault() && !isProbability && !isMeanTimeBetween && !g.Expression.Measure.Lifetime
}

// available reports whether g is an availability goal: a lower bound on yield or fulfilled of whole
// workloads, with no further arguments. Package year estimates these directly.
func (g Goal) available() bool {
	e := g.Expression
	isAvailability := e.Measure.Name == "yield" || g.isFulfilled()
	unfiltered := e.Text == e.Measure.Name+"("+e.Args["load"]+")"
	return g.AtLeast() && isAvailability && unfiltered
}

// sameTarget reports whether a and b set the same availability for the same workloads, as the two
// goals from a bare percentage do.
func sameTarget(a, b Goal) bool {
	if !a.available() || !b.available() {
		return false
	}
	return a.Value == b.Value && a.Expression.Args["load"] == b.Expression.Args["load"]
}

// inFlightMax is the share of the work that may be unfinished at the end of a run without causing a
// caveat. Even a healthy run ends with a few operations in flight. The value is a heuristic.
const inFlightMax = 0.01

// unfulfilled returns a caveat if no goal is on fulfilled, and a workload's fulfilled is unknown or
// clearly worse than its yield. The argument yield is used if the runs did not measure it.
func unfulfilled(goals []Goal, s *experiments.Scenario, runs []run.Run, yield float64) caveat.List {
	for i, m := range s.Measures {
		if !fates.IsFulfilled(m) || slices.ContainsFunc(goals, Goal.isFulfilled) {
			continue
		}
		share, pending := pooled(runs, i)
		if own := slices.IndexFunc(s.Measures, func(y experiments.Expression) bool { return y.Text == "yield("+m.Args["load"]+")" }); own >= 0 {
			yield, _ = pooled(runs, own)
		}
		if slices.ContainsFunc(runs, func(r run.Run) bool { return r.Quantities[i].Unknown }) {
			return caveat.List{caveat.About(caveat.Unfulfilled, m.Text, "But "+m.Text+" is unknown. This happens, for example, if nearly all requests are declined.")}
		} else if fulfilledIsWorse(share+min(pending, inFlightMax), yield) {
			return lowFulfilledCaveat(m.Text, share)
		}
	}
	return nil
}

// pooled returns the share that the measure in the given column has over all runs, and the share of
// operations that are unfinished. Both are NaN if there were no operations.
func pooled(runs []run.Run, column int) (share, pending float64) {
	var all float64
	for _, r := range runs {
		q := r.Quantities[column]
		share += float64(q.Num)
		pending += float64(q.Open)
		all += float64(q.Den)
	}
	return share / all, pending / all
}

// fulfilledIsWorse reports whether clearly more requests were left incomplete than failed outright.
func fulfilledIsWorse(fulfilled, yield float64) bool {
	const margin = 1.1 // heuristic: a smaller difference is not worth a caveat
	return 1-fulfilled > margin*(1-yield)
}

func lowFulfilledCaveat(measure string, share float64) caveat.List {
	finding := fmt.Sprintf("But %s is only %s: some requests get a successful response, but their work is not completed.", measure, percent(share))
	return caveat.List{caveat.About(caveat.Unfulfilled, measure, finding)}
}

// percent formats a share with two significant digits of its distance from 100%. It adds digits if
// rounding would move the value onto or across one of the limits.
func percent(share float64, limits ...float64) string {
	decimals := 0
	for missing := 1 - share; missing > 0 && missing < 0.1; missing *= 10 {
		decimals++
	}
	return digits.Percent(share, digits.ForPercent(decimals, limits, share)) + "%"
}
