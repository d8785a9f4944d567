package monitor

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	protocol "nines/nodes/operations/monitor"
	"nines/sim"
)

type options struct {
	experiments.Placement
	protocol.Options
	alerts   []param.Named[alert]
	operator *operatorOptions
}

const (
	intervalMin  = 10 * time.Millisecond
	timeoutUsual = 10 * time.Second
	windowMax    = 30 * param.Day
)

func (o *options) Params() []param.Param {
	interval := func(into *time.Duration) param.Value { return param.Duration(into, intervalMin, param.Day) }
	remembers := func() bool {
		return slices.ContainsFunc(o.alerts, func(a param.Named[alert]) bool { return a.Options.rule().Window > 0 })
	}
	return []param.Param{
		{Name: "machines", Value: param.Places(&o.Replicas), Default: "1", Doc: "number of monitor machines. Each scrapes all targets, and their pages are deduplicated"},
		{Name: "alerts", Value: param.Each(&o.alerts, "alert"), Doc: "the alerting rules, by name; required"},
		{Name: "scrape-interval", Value: interval(&o.Scrape), Default: "1m", Doc: "time between two scrapes or probes of a target"},
		{Name: "scrape-timeout", Value: param.Duration(&o.Timeout, time.Millisecond, param.Day), Doc: "a scrape or probe fails after this time; default: 10s, or scrape-interval if that is shorter"},
		{Name: "evaluation-interval", Value: interval(&o.Evaluation), Default: "1m", Doc: "time between two evaluations of the alerts"},
		{Name: "group-wait", Value: param.Duration(&o.GroupWait, 0, param.Day), Default: "30s", Doc: "delay between an alert firing and its page. An alert that clears during this time does not page"},
		{Name: "group-interval", Value: interval(&o.GroupInterval), Default: "5m", Doc: "how often an alert that has paged is rechecked. The page stays unresolved until a recheck finds that the alert has cleared"},
		{Name: "repeat-interval", Value: interval(&o.Repeat), Default: "4h", Doc: "an alert that still fires pages again after this time"},
		{Name: "history", Label: "initial alert history", Value: param.Choice(&o.Fresh, "clean none", false, true), Default: "clean", Idle: param.Unless(remembers, "no alert has a window"),
			Doc: "what the alert windows contain for the time before the run; clean: error-free traffic, at the request rate that the monitor sees before the first failure; " +
				"none: no samples, so alerts with long windows fire too early"},
		{Name: "operator", Value: param.MaybeGroup(&o.operator, "ends"), Doc: "the person on call, who responds to pages and fixes faults. A scenario can have only one operator; default: pages have no effect"},
	}
}

func (o *options) timeout() time.Duration { return cmp.Or(o.Timeout, min(timeoutUsual, o.Scrape)) }

// Watches returns the systems that the alerts are about.
func (o *options) Watches() (systems []string) {
	for i := range o.alerts {
		if of := o.alerts[i].Options.system(o.alerts[i].Name); !slices.Contains(systems, of) {
			systems = append(systems, of)
		}
	}
	return systems
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	if len(o.alerts) == 0 {
		return "alerts", errors.New("a monitor needs an alert, such as alerts: {errors: {of: web, above: 5%}}")
	}
	if o.Timeout > o.Scrape {
		return "scrape-timeout", fmt.Errorf("a scrape must end before the next one begins: scrape-timeout may be at most %s", sim.FormatDuration(o.Scrape))
	}
	for i := range o.alerts {
		a := &o.alerts[i]
		if key, err := a.Options.check(s, a.Name, o.Scrape); err != nil {
			return "alerts." + a.Name + key, err
		}
	}
	for _, p := range s.Systems {
		if other, ok := p.Options.(*options); other == o {
			break
		} else if ok && other.operator != nil && o.operator != nil {
			return "operator", fmt.Errorf("a scenario can have only one operator, and monitor %q has one already: move these alerts there", p.Name)
		}
	}
	return "", nil
}

// Weigh refuses what can be judged only beside the faults and the length of the run.
func (o *options) Weigh(s *experiments.Scenario, _ *experiments.Placed) (string, error) {
	const samplesMax = 1_000_000
	for i := range o.alerts {
		if window := o.alerts[i].Options.rule().Window; min(window, time.Duration(s.Window.End()))/o.Scrape > samplesMax {
			return "alerts." + o.alerts[i].Name + ".window", fmt.Errorf("the window holds more than %d samples of each target: shorten it, or scrape less often", samplesMax)
		}
		if a, name := &o.alerts[i].Options, o.alerts[i].Name; a.signal == protocol.Probe {
			if r, ok := a.probe(s, a.system(name)); !ok {
				return "alerts." + name + ".signal", fmt.Errorf("each probe of %q would change data through its downstream calls. Give it an endpoint that only reads, use signal: down, or allow that with side-effects: true", r.System)
			}
		}
	}
	if o.operator != nil {
		return "operator.ends", o.operator.check(s)
	}
	return "", nil
}

// Advice warns of alerts that will stay silent, and of an operator without work.
func (o *options) Advice(s *experiments.Scenario) string {
	for i := range o.alerts {
		if r := o.alerts[i].Options.rule(); r.Signal == protocol.Events {
			if r.Window%o.Scrape != 0 {
				return fmt.Sprintf("alert %q counts the events of only the last %s, because its window is not a multiple of scrape-interval.", o.alerts[i].Name, sim.FormatDuration(r.Window.Truncate(o.Scrape)))
			}
		} else if r.Signal.Counted() && r.Shortest() < 2*o.Scrape {
			return fmt.Sprintf("the window of alert %q often holds only one sample, which is too few to compute a rate. Make it at least %s, or scrape more often.", o.alerts[i].Name, sim.FormatDuration(2*o.Scrape))
		}
	}
	if o.Repeat < o.GroupInterval {
		return "repeat-interval is shorter than group-interval, so a page repeats only once in each group-interval."
	}
	if o.operator != nil {
		return o.operator.advice(s)
	}
	return ""
}

// Usual reports how long the first faults took to page.
func (o *options) Usual(s *experiments.Scenario, name string) []string {
	usual := []string{"count(page, %s)"}
	for _, f := range s.Faults[:min(2, len(s.Faults))] {
		usual = append(usual, "time-to-page(%s, "+f.Name+")")
	}
	return append(usual, "false-alarms(%s)")
}
