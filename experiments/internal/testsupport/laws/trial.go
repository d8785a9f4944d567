package laws

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/sim"
	"nines/workloads"
)

// plain is the scenario that all others change.
const plain = `
sites: {A: 1, B: 1, C: 1}
load: {users: {calls: store, open: 10/s, keys: uniform(20)}}
measure: {to: 10s, report: []}
`

// system is the setting that adds a system.
func system(name, kind string) string { return fmt.Sprintf("systems.%s={kind: %s}", name, kind) }

// trial is a scenario that has been read.
type trial struct {
	file    *experiments.File
	err     error
	results map[sample]result
}

// try reads a scenario with settings as on the command line.
func (s *Suite) try(text string, settings ...string) *trial {
	t := &trial{results: make(map[sample]result)}
	tree, err := s.tree(text, settings)
	if t.err = err; err == nil {
		t.file, t.err = decode.Tree("laws.yaml", tree, s.registry)
	}
	return t
}

// tree parses each text and each setting once, because thousands of scenarios share them.
func (s *Suite) tree(text string, settings []string) (*document.Node, error) {
	if s.texts[text] == nil {
		doc, err := document.Parse("laws.yaml", []byte(text))
		if err != nil {
			return nil, err
		}
		s.texts[text] = doc.Root
	}
	tree, r := s.texts[text], new(document.Reader)
	for _, setting := range settings {
		entry, known := s.entries[setting]
		if !known {
			var err error
			if entry, err = document.ParseSetting(setting); err != nil {
				return nil, err
			}
			s.entries[setting] = entry
		}
		tree = r.Apply(tree, entry)
	}
	return tree, r.Err()
}

// shared is try for a scenario that many keys are compared with.
func (s *Suite) shared(settings []string) *trial {
	id := strings.Join(settings, "\n")
	if s.trials[id] == nil {
		s.trials[id] = s.try(plain, settings...)
	}
	return s.trials[id]
}

// String prints the scenario on one line.
func (t *trial) String() string { return t.file.Written.String() }

// observe runs the scenario to its end. A limit of 0 events is none.
func (t *trial) observe(events uint64) (*experiments.Observation, error) {
	if t.err != nil {
		return nil, t.err
	}
	return t.file.Variants[0].Run(sim.Options{Seed: 1, Limits: sim.Limits{Events: events}})
}

// served returns the share of the measured operations that succeeded, without those
// of the loads at one site.
func served(o *experiments.Observation, except string) float64 {
	var offered, succeeded float64
	for _, l := range o.Loads {
		if except != "" && l.Load.Site == except {
			continue
		}
		for _, e := range l.Operations {
			if e.Invoke >= o.Scenario.Window.From && e.Invoke < o.Scenario.Window.To {
				offered++
				if e.Succeeded() {
					succeeded++
				}
			}
		}
	}
	return succeeded / max(1, offered)
}

// sample says which run of a scenario is meant.
type sample struct {
	replication uint64
	allVerbs    bool // the loads ask for all that the system can do
}

// result is what runs are compared by.
type result struct {
	digest uint64
	rough  string // what a nanosecond more or less does not change
}

// eventsMax ends a run that is only compared with another. Extreme values of keys can
// make it very long.
const eventsMax = 25_000

// result runs the scenario once.
func (t *trial) result(which sample) result {
	if known, ok := t.results[which]; ok {
		return known
	}
	s := *t.file.Variants[0]
	if which.allVerbs {
		s.Loads = askingForAll(&s)
	}
	w := s.Build(sim.Options{Seed: 1, Replication: which.replication, Limits: sim.Limits{Events: eventsMax}})
	defer w.Engine.Close()
	err := w.Engine.Run(s.Window.End())
	r := result{digest: w.Engine.Digest()}
	if _, cut := errors.AsType[*sim.LimitError](err); err != nil && !cut {
		panic(fmt.Sprintf("laws: %v\nin %v", err, t))
	} else if !cut {
		r.rough = rough(w.Observe())
	}
	t.results[which] = r
	return r
}

func askingForAll(s *experiments.Scenario) []experiments.Load {
	loads := slices.Clone(s.Loads)
	for i := range loads {
		verbs := s.Verbs(loads[i].Calls)
		loads[i].Asks = nil
		for _, v := range verbs {
			loads[i].Asks = append(loads[i].Asks, workloads.Share{Verb: v, Of: 1 / float64(len(verbs))})
		}
	}
	return loads
}

// roughly is no round number, so that constant times do not lie on the edge of a step.
const roughly = 997 * time.Microsecond

func rough(o *experiments.Observation) string {
	var when time.Duration
	var amount int64
	for _, one := range o.Occurrences {
		when += one.From.Sub(sim.Start).Round(roughly)
		amount += one.Amount
	}
	var took time.Duration
	for _, l := range o.Loads {
		for _, e := range l.Operations {
			took += e.Return.Sub(e.Invoke).Round(roughly)
		}
	}
	var open time.Duration // opening and closing a connection are no events
	for _, u := range o.Servers {
		open += time.Duration(u.Open.Integral(o.Measured(nil))) * time.Microsecond
	}
	return fmt.Sprint(served(o, ""), len(o.Occurrences), when, amount, took, open.Round(roughly))
}

// parse reads one value of a scenario; nil if it is malformed.
func parse(text string) *document.Node {
	entry, err := document.ParseSetting("value=" + text)
	if err != nil {
		return nil
	}
	return entry.Value
}
