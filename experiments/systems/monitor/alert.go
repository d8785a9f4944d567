package monitor

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/nodes/operations/metrics"
	protocol "nines/nodes/operations/monitor"
	"nines/sim"
	"nines/sim/words"
)

// alert is a rule as a scenario has it.
type alert struct {
	of          string
	signal      protocol.Signal
	event       string // replaces signal
	moreThan    int64
	targets     string
	sideEffects bool
	slowerThan  time.Duration
	above, slo  *float64
	burnRate    float64
	window      time.Duration
	short       *time.Duration
	pending     time.Duration
}

const (
	machines  = "machines"
	balancers = "balancers"
)

func (a *alert) Params() []param.Param {
	short := func(into *time.Duration) param.Value { return param.Duration(into, 0, windowMax) }
	return a.withEvents([]param.Param{
		{Name: "of", Value: param.Text(&a.of), Doc: "the system that is watched; default: the one that has the name of the alert"},
		{Name: "signal", Value: param.Choice(&a.signal, "errors slow down probe", protocol.Errors, protocol.Slow, protocol.Down, protocol.Probe),
			Doc: "the share that is watched; errors: of the requests that a service has counted as failed; slow: of those that took longer than slower-than; down: of the targets whose scrape failed, which is 1 − up; " +
				"probe: of the monitor's own reads that failed; a dead process counts nothing, so only down and probe notice that all of a system is gone", Default: "errors"},
		{Name: "targets", Value: param.Word(&a.targets, machines, balancers), Idle: param.Unless(func() bool { return a.signal != protocol.Probe }, "a probe goes the way of any request"),
			Doc: "whom the monitor scrapes; a balancer also counts the requests that no machine has answered; default: for errors and slow the balancers, if there are any, and otherwise the machines"},
		{Name: "side-effects", Value: param.Bool(&a.sideEffects), Idle: param.Unless(func() bool { return a.signal == protocol.Probe }, "signal is not probe"),
			Doc: "true: a probe asks for the first endpoint, even if the calls behind it change data; default: it asks for the first one that changes nothing"},
		{Name: "slower-than", Value: param.Duration(&a.slowerThan, metrics.Bounds[0], metrics.Bounds[len(metrics.Bounds)-1]), Default: "1s",
			Idle: param.Unless(func() bool { return a.signal == protocol.Slow }, "signal is not slow"), Doc: "a request is slow beyond this bound of the histogram: " + words.List(bounds(), "or")},
		{Name: "above", Value: param.Maybe(&a.above, param.Share), Doc: "the alert is active while the share is higher than this; default: 5%"},
		{Name: "slo", Value: param.Maybe(&a.slo, param.Share), Doc: "an objective such as 99.9%; the alert is active while the share is higher than burn-rate × (1 − slo), in both windows; replaces above"},
		{Name: "burn-rate", Value: param.Number(&a.burnRate, 1e-3, 1e6), Default: "14.4", Idle: param.Unless(func() bool { return a.slo != nil }, "there is no slo"),
			Doc: "how many times faster than the objective allows the error budget must be spent; 14.4 for 1h spends 2% of the budget of 30 days"},
		{Name: "window", Value: param.Duration(&a.window, intervalMin, windowMax), Doc: "the time over which the share is taken, or events are counted; default: 1h with slo; otherwise 5m for errors, slow and events, and the latest scrape for down and probe"},
		{Name: "short-window", Value: param.Maybe(&a.short, short), Doc: "the share must be too high in this window too, so that the alert clears soon after the fault; 0s: none; default: a twelfth of the window with slo, and otherwise none"},
		{Name: "for", Value: param.Duration(&a.pending, 0, windowMax), Default: "0s", Doc: "the alert fires when it has been active at every evaluation for this long"},
	})
}

func bounds() (texts []string) {
	for _, b := range metrics.Bounds {
		texts = append(texts, sim.FormatDuration(b))
	}
	return texts
}

func (a *alert) system(name string) string { return cmp.Or(a.of, name) }

// rule returns the alert with all defaults, but without its job.
func (a *alert) rule() protocol.Rule {
	if a.event != "" {
		return protocol.Rule{Signal: protocol.Events, Above: float64(a.moreThan), Window: cmp.Or(a.window, 5*time.Minute), For: a.pending}
	}
	r := protocol.Rule{Signal: a.signal, SlowerThan: a.slowerThan, Above: 0.05, Window: a.window, For: a.pending}
	switch {
	case a.slo != nil:
		r.Above, r.Window = float64(a.burnRate*(1-*a.slo)), cmp.Or(r.Window, time.Hour)
		r.Short = r.Window / 12
	case a.above != nil:
		r.Above = *a.above
	}
	if a.signal.Counted() {
		r.Window = cmp.Or(r.Window, 5*time.Minute)
	}
	if a.short != nil {
		r.Short = *a.short
	}
	return r
}

// check returns what is wrong, and the path from the alert to the key.
func (a *alert) check(s *experiments.Scenario, name string, scrape time.Duration) (key string, err error) {
	if key, err = a.checkSystem(s, a.system(name)); err != nil {
		return key, err
	}
	if a.event != "" {
		return a.checkEvent(s, a.system(name), scrape)
	}
	shortest := ".window"
	if a.short != nil && *a.short > 0 {
		shortest = ".short-window"
	} else if a.window == 0 {
		shortest = ""
	}
	switch r := a.rule(); {
	case a.above != nil && a.slo != nil:
		return ".above", errors.New("above and slo both set the threshold: keep one of them")
	case r.Above >= 1 && a.slo != nil:
		return ".slo", fmt.Errorf("the alert can never fire: even if everything fails, the burn rate is only %.3g. Set a lower burn-rate", 1/(1-*a.slo))
	case r.Above >= 1:
		return ".above", errors.New("the alert can never fire, because no share is above 100%. For a system that is wholly down, write above: 99%")
	case r.Short > 0 && r.Short >= r.Window:
		return ".short-window", errors.New("short-window must be shorter than window")
	case r.Signal.Counted() && r.Shortest() <= scrape:
		return shortest, fmt.Errorf("the alert can never fire: a rate needs two samples, and a window of %s holds one with a scrape-interval of %s", sim.FormatDuration(r.Shortest()), sim.FormatDuration(scrape))
	case r.Window > 0 && r.Shortest() < scrape:
		return shortest, fmt.Errorf("a window of %s often holds no sample with a scrape-interval of %s", sim.FormatDuration(r.Shortest()), sim.FormatDuration(scrape))
	case a.signal == protocol.Slow && !slices.Contains(metrics.Bounds[:], a.slowerThan):
		return ".slower-than", fmt.Errorf("the histogram has no such bound: choose %s", words.List(bounds(), "or"))
	}
	return "", nil
}

func (a *alert) checkSystem(s *experiments.Scenario, name string) (key string, err error) {
	p := s.System(name)
	if p == nil && a.of == "" {
		return "", fmt.Errorf("the alert needs the key of, with the name of a system, because no system is called %s", name)
	} else if p == nil {
		var known []string
		for _, other := range s.Systems {
			known = append(known, other.Name)
		}
		return ".of", mistake.Unknownf(name, "there is no system %q: choose %s", name, words.List(known, "or"))
	}
	switch {
	case a.event != "":
	case a.signal.Counted() && !exports(p):
		return ".of", fmt.Errorf("%s is a %s, and only a service counts its requests. Watch it with signal: probe or signal: down", name, p.Kind.Kind)
	case a.signal == protocol.Probe:
		if u, ok := p.Options.(experiments.Unserved); ok && u.Unserved() != nil {
			return ".signal", fmt.Errorf("nobody can probe %s: %w", name, u.Unserved())
		} else if probeVerb(s, name) == nil {
			return ".signal", fmt.Errorf("%s has no simple operation that changes nothing, so it cannot be probed. Use signal: down", name)
		}
	case a.targets == balancers && !balanced(p):
		return ".targets", fmt.Errorf("%s has no balancers that can be scraped", name)
	}
	return "", nil
}

func exports(p *experiments.Placed) bool { return p.Kind.Kind == "service" }

func balanced(p *experiments.Placed) bool {
	b, ok := p.Options.(experiments.Balanced)
	return ok && exports(p) && b.Balanced()
}

// probeVerb returns what a probe asks a system for, or nil.
func probeVerb(s *experiments.Scenario, system string) *ask.Verb {
	for _, v := range s.Verbs(system) {
		if !v.Mutates && !v.Transaction && v.Each == nil {
			return v
		}
	}
	return nil
}

// probe returns what the alert's probes ask for. It is false if every request would change data
// behind the system, and the alert does not allow that.
func (a *alert) probe(s *experiments.Scenario, system string) (judge.Request, bool) {
	plain := judge.Request{System: system, Verb: probeVerb(s, system)}
	if a.sideEffects || !judge.Changes(s, plain) {
		return plain, true
	}
	for _, e := range s.Endpoints(system) {
		if r := (judge.Request{System: system, Verb: plain.Verb, Endpoint: e}); !judge.Changes(s, r) {
			return r, true
		}
	}
	return plain, false
}
