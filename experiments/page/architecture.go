package page

import (
	"nines/experiments"
	"nines/experiments/internal/present/architecture"
	"nines/experiments/run"
	"nines/sim"
)

// Architecture draws who calls whom in a scenario, and the machines at each site. seen is a run
// whose failed calls are marked, or nil. of names that run, or else the variant; it may be empty.
// The result is nil if the scenario has no load, or more than 60 loads and systems.
func Architecture(s *experiments.Scenario, seen *experiments.Observation, of string) *Figure {
	if !architecture.Drawable(s) {
		return nil
	}
	g := architecture.Of(s, seen)
	title := "Who calls whom"
	if of != "" {
		title += " in " + of
	}
	title += ". " + legend(g.Balancers())
	if g.Hits() {
		title += "; hollow symbols were hit by a fault"
	}
	switch {
	case g.Failures():
		title += ". Calls failed along the thick arrows. The caller's box shows the share of calls that failed after retries, over the measured period of this run"
	case seen != nil:
		title += ". No call failed in the measured time of this run"
	}
	return &Figure{Title: title + ".", Alt: g.String(), SVG: g.Wide(), Narrow: g.Narrow()}
}

// legend explains the marks in a box. It has no full stop.
func legend(balancers bool) string {
	text := "A system's box shows, site by site, its machines (■)"
	if balancers {
		text += " and balancers (◆)"
	}
	return text
}

// countedMax is how many events a run may have to be made again only to count its failed
// calls. Without a trace that costs what the run did: some seconds.
const countedMax = 10_000_000

// survey adds the architecture of a run. seen is nil if the story has not made it again.
func (p *Page) survey(r *run.Result, v *run.Variant, one run.Run, seen *experiments.Observation) {
	if r.File.Unrepeatable != nil || !architecture.Drawable(v.Scenario) {
		return
	}
	if one.Events > toldMax && one.Events <= countedMax && !v.Scenario.Gathers() {
		if seen = v.First; seen == nil || seen.Digest != one.Digest {
			plain := *v.Scenario
			plain.Measures, plain.Series = nil, nil // their histories would only take memory
			seen, _ = plain.Run(sim.Options{Seed: r.Seed, Replication: uint64(one.Replication), Limits: sim.Limits{Events: 2 * one.Events}})
		}
	}
	if seen != nil && seen.Digest == one.Digest {
		p.Architecture = Architecture(v.Scenario, seen, p.Told)
		return
	}
	p.Architecture = Architecture(v.Scenario, nil, v.Name())
	p.Architecture.Title += " Failed calls are not marked, because the run is too long or cannot be reproduced."
}
