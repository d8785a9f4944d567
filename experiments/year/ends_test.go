package year_test

import (
	"errors"
	"flag"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/find"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/tier"

	"pgregory.net/rapid"
)

// fuel returns an Interrupted that says yes once it has been asked far more often than some work
// explains. Each turn of a loop over episodes, rounds or looks asks, and a run does every 4,096 events.
func fuel(work int64) func() bool {
	const workPerQuestion = 20
	var asked atomic.Int64
	return func() bool { return asked.Add(1) > max(work, year.WorkMin)/workPerQuestion }
}

// searches are the ways to spend a budget on a study.
var searches = map[string]func(*experiments.File, year.Options) error{
	"year": func(f *experiments.File, o year.Options) error {
		s, err := year.New(f.Variants[0], o)
		if err != nil {
			return err
		}
		return s.Refine(s.Work() + o.Work)
	},
	"sweep": func(f *experiments.File, o year.Options) error {
		var scenarios []*experiments.Scenario
		for _, i := range year.Groups(f.Points)[0].Points {
			scenarios = append(scenarios, f.Points[i].Scenario)
		}
		_, err := year.Sweep(scenarios, o, true)
		return err
	},
	"find": func(f *experiments.File, o year.Options) error {
		s, err := find.New(f, findOptions(o))
		if err == nil {
			_, err = s.Run()
		}
		return err
	},
	"most": func(f *experiments.File, o year.Options) error {
		path := "load.users.open"
		if f.Variants[0].Loads[0].Open.Curve != nil {
			path += ".peak"
		}
		c, err := find.Most(f, f.Variants[0], path, findOptions(o))
		if err == nil {
			_, err = c.Run()
		}
		return err
	},
}

func findOptions(o year.Options) find.Options {
	goal := map[float64]string{0: "latency(users, p90) < 300ms", 0.9: "90%", 0.999: "99.9%"}[o.Goal]
	return find.Options{Registry: systems.Builtin(), Goals: []string{goal}, Seed: o.Seed, Work: o.Work, Workers: 1, Interrupted: o.Interrupted}
}

func TestEverySearchEnds(t *testing.T) {
	tier.Middle(t)
	if checks := flag.Lookup("rapid.checks"); checks.Value.String() == checks.DefValue { // each takes a second or two
		_ = checks.Value.Set("3")
		defer func() { _ = checks.Value.Set(checks.DefValue) }()
	}
	for name, search := range searches {
		t.Run(name, rapid.MakeCheck(func(t *rapid.T) {
			_, text := randomScenario(rapid.Uint64().Draw(t, "scenario"), slices.Concat(designs, deferring))
			text = strings.Replace(text, "trough: 1/s", rapid.SampledFrom([]string{"trough: 1/s", "trough: 0/s"}).Draw(t, "night"), 1)
			text += "measure: {to: 1m}\nstudy: {axes: {faults.blip.repair: [1s, 10s, 5m]}}\n"
			life := rapid.SampledFrom([]string{"exponential(3h)", "exponential(30d)", "exponential(10y)"}).Draw(t, "life")
			file, err := decode.File("random", []byte(text), []string{"faults.out.life=" + life}, systems.Builtin())
			if err != nil {
				t.Fatal(err)
			}
			o := year.Options{
				Goal: rapid.SampledFrom([]float64{0, 0.9, 0.999}).Draw(t, "goal"), Seed: rapid.Uint64().Draw(t, "seed"),
				Work: 1 + 50_000*rapid.Int64Range(0, 30).Draw(t, "budget"), Workers: 1,
			}
			o.Interrupted = fuel(o.Work)
			if err := search(file, o); errors.Is(err, sim.ErrInterrupted) {
				t.Fatalf("it does not end:%s", text)
			} else if _, refused := errors.AsType[year.Refusal](err); err != nil && !refused {
				t.Fatalf("%v:%s", err, text)
			}
		}))
	}
}
