package monitor

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/internal/vocabulary/fates"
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
		{Name: "of", Label: "monitored system", Value: param.Text(&a.of), Doc: "the system to monitor; default: the system with the same name as the alert"},
		{Name: "signal", Label: "alert signal", Value: param.Choice(&a.signal, "errors slow down probe", protocol.Errors, protocol.Slow, protocol.Down, protocol.Probe),
			Doc: "the ratio that the alert monitors; errors: the share of requests that a service counted as failed; " +
				"slow: the share of requests that took longer than `slower-than`; down: the share of targets whose scrape failed (1 − up); " +
				"probe: the share of the monitor's own test reads that failed. " +
				"A process that is down reports no metrics, so `errors` detects a total outage only while it can scrape a load balancer", Default: "errors"},
		{Name: "targets", Label: "scrape targets", Value: param.Word(&a.targets, machines, balancers), Idle: param.Unless(func() bool { return a.signal != protocol.Probe }, "a probe is routed like any other request"),
			Doc: "whether the monitor scrapes the machines or their load balancers. A balancer also counts requests to which no machine responded; " +
				"default: the balancers for the signals `errors` and `slow`, if there are any, and otherwise the machines"},
		{Name: "side-effects", Label: "probe side effects", Value: param.Bool(&a.sideEffects), Idle: param.Unless(func() bool { return a.signal == protocol.Probe }, "signal is not probe"),
			Doc: "true: probes call the service's first endpoint, even if its downstream calls change data; default: probes call the first endpoint that changes nothing"},
		{Name: "slower-than", Label: "slow request threshold", Value: param.Duration(&a.slowerThan, metrics.Bounds[0], metrics.Bounds[len(metrics.Bounds)-1]), Default: "1s",
			Idle: param.Unless(func() bool { return a.signal == protocol.Slow }, "signal is not slow"), Doc: "requests that take longer than this count as slow. It must be a bucket boundary of the latency histogram: " + words.List(bounds(), "or")},
		{Name: "above", Label: "alert threshold", Value: param.Maybe(&a.above, param.Share), Doc: "threshold: the alert is active while the ratio chosen by `signal` exceeds this; default: 5%"},
		{Name: "slo", Label: "SLO", Value: param.Maybe(&a.slo, param.Share), Doc: "the SLO of a burn-rate alert, such as 99.9%. " +
			"The alert is active while the monitored ratio exceeds `burn-rate` × (1 − `slo`) in both `window` and `short-window`. Use it instead of `above`"},
		{Name: "burn-rate", Label: "burn rate threshold", Value: param.Number(&a.burnRate, 1e-3, 1e6), Default: "14.4", Idle: param.Unless(func() bool { return a.slo != nil }, "there is no slo"),
			Doc: "burn-rate threshold: how many times faster than the SLO allows the error budget must be spent. A burn rate of 14.4 for 1h spends 2% of a 30-day error budget"},
		{Name: "window", Label: "alert window", Value: param.Duration(&a.window, intervalMin, windowMax), Doc: "the time window over which the ratio is computed, or events are counted; default: 1h with `slo`; " +
			"otherwise 5m for `errors`, `slow` and events, and only the latest scrape for `down` and `probe`"},
		{Name: "short-window", Label: "short alert window", Value: param.Maybe(&a.short, short), Doc: "a second, shorter window in which the ratio must also exceed the threshold, so that the alert clears soon after the fault ends; 0s: none; " +
			"default: a twelfth of `window` with `slo`, and otherwise none"},
		{Name: "for", Label: "alert pending time", Value: param.Duration(&a.pending, 0, windowMax), Default: "0s", Doc: "the alert fires when it has been active at every evaluation for this long"},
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
		return ".above", errors.New("`above` and `slo` both set the threshold: keep one of them")
	case r.Above >= 1 && a.slo != nil:
		return ".slo", fmt.Errorf("the alert can never fire: even if everything fails, the burn rate is only %.3g. Set a lower burn-rate", 1/(1-*a.slo))
	case r.Above >= 1:
		return ".above", errors.New("the alert can never fire, because no share is above 100%. For a system that is completely down, write above: 99%")
	case r.Short > 0 && r.Short >= r.Window:
		return ".short-window", errors.New("short-window must be shorter than window")
	case r.Signal.Counted() && r.Shortest() <= scrape:
		return shortest, fmt.Errorf("the alert can never fire: a rate needs two samples, and a window of %s holds only one with a scrape-interval of %s", sim.FormatDuration(r.Shortest()), sim.FormatDuration(scrape))
	case r.Window > 0 && r.Shortest() < scrape:
		return shortest, fmt.Errorf("a window of %s often holds no sample with a scrape-interval of %s", sim.FormatDuration(r.Shortest()), sim.FormatDuration(scrape))
	case a.signal == protocol.Slow && !slices.Contains(metrics.Bounds[:], a.slowerThan):
		return ".slower-than", fmt.Errorf("the latency histogram has no such bucket: choose %s", words.List(bounds(), "or"))
	}
	return "", nil
}

func (a *alert) checkSystem(s *experiments.Scenario, name string) (key string, err error) {
	p := s.System(name)
	if p == nil && a.of == "" {
		return "", fmt.Errorf("the alert needs `of` with the name of the system to monitor, because no system is called %q", name)
	} else if p == nil {
		var known []string
		for _, other := range s.Systems {
			known = append(known, other.Name)
		}
		return ".of", mistake.Unknownf(name, "there is no system %q: choose %s", name, words.List(words.Quoted(known), "or"))
	}
	switch {
	case a.event != "":
	case a.signal.Counted() && !exports(p):
		return ".of", fmt.Errorf("system %q is of kind %s, and only a service counts its requests. Monitor it with signal: probe or signal: down", name, p.Kind.Kind)
	case a.signal == protocol.Probe:
		if u, ok := p.Options.(experiments.Unserved); ok && u.Unserved() != nil {
			return ".signal", fmt.Errorf("system %q cannot be probed: %w", name, u.Unserved())
		} else if probeVerb(s, name) == nil {
			return ".signal", fmt.Errorf("system %q has no simple read-only operation, so it cannot be probed. Use signal: down", name)
		}
	case a.targets == balancers && !balanced(p):
		return ".targets", fmt.Errorf("system %q has no balancers that can be scraped", name)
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
func (a *alert) probe(s *experiments.Scenario, system string) (fates.Request, bool) {
	plain := fates.Request{System: system, Verb: probeVerb(s, system)}
	if a.sideEffects || !fates.Changes(s, plain) {
		return plain, true
	}
	for _, e := range s.Endpoints(system) {
		if r := (fates.Request{System: system, Verb: plain.Verb, Endpoint: e}); !fates.Changes(s, r) {
			return r, true
		}
	}
	return plain, false
}
