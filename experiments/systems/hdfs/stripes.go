package hdfs

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/param"
	"nines/experiments/systems/internal/stripes"
	"nines/sim"
	"nines/sim/words"
)

// This file turns what package stripes finds into the measures and caveats of the kind.

var _ computed.Options = (*options)(nil)

// month is that of the kind lent, whose measures have the same names.
const month = 30 * param.Day

// computes tells whether the system follows one block in place of messages.
func (o *options) computes() bool { return o.fidelity == oneBlock }

// Method describes fidelity: stripes.
func (*options) Method() computed.Method {
	return computed.Method{
		Key: "fidelity", Value: "stripes", Window: year, Beside: "degraded",
		Measures: []string{"unreadable", "degraded", "unwritable", "loss-rate", "repair-traffic", "capacity"},
	}
}

// Model returns the computation of fidelity: stripes.
func (o *options) Model(s *experiments.Scenario, name string) (computed.Model, *computed.Refusal) {
	fleet, refusal := o.fleet(s, name)
	if refusal != nil {
		return nil, refusal
	}
	return func(seed uint64, confidence float64, interrupted func() bool) (computed.Result, error) {
		r, err := fleet.Estimate(seed, confidence, interrupted)
		if err != nil {
			return computed.Result{}, err
		}
		return computed.Result{Values: o.values(r), Caveats: o.limits(s, name, r)}, nil
	}, nil
}

func (o *options) values(r stripes.Result) map[string]computed.Value {
	usable, raw := o.usable().Parts()
	capacity := stripes.Estimate{Value: usable, Low: usable, High: usable, Exact: true}
	return map[string]computed.Value{
		"unreadable": scaled(r.Unreadable, 1), "degraded": scaled(r.Degraded, 1), "unwritable": scaled(r.Unwritable, 1),
		"loss-rate": scaled(r.Losses, month.Seconds()), "repair-traffic": scaled(r.Traffic, month.Seconds()),
		"capacity": scaled(capacity, 1/raw),
	}
}

// scaled returns an estimate in the unit of its measure.
func scaled(e stripes.Estimate, factor float64) computed.Value {
	v := computed.Value{Value: e.Value * factor, Low: e.Low * factor, High: e.High * factor, Samples: e.Samples, Exact: e.Exact}
	if e.Withheld != "" {
		v.Withheld = words.Capital(e.Withheld) + "."
	}
	v.Method = "rare-event sampling and a model margin"
	if e.Exact {
		v.Method = "exact"
	}
	return v
}

// limits returns what a reader must know about the values.
func (o *options) limits(s *experiments.Scenario, name string, r stripes.Result) caveat.List {
	all := caveat.List{caveat.About(caveat.ReadableOnly, name)}
	window := s.Window.Length()
	if r.Drifts && window < year {
		all = append(all, caveat.About(caveat.LayoutsDrift, name, sim.FormatDuration(window)))
	}
	isLossRate := func(e experiments.Expression) bool { return e.Measure.Name == "loss-rate" && e.Args["system"] == name }
	if !slices.ContainsFunc(s.Measures, isLossRate) {
		return all
	}
	return append(all, caveat.About(caveat.LossPerBlock, name))
}
