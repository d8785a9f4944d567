package product

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
)

// isOfRun tells whether an operand is one that observed computes.
func isOfRun(function, argument string, kind *experiments.System, reg *experiments.Registry) bool {
	if function == "events" || function == "gap" {
		return !slices.ContainsFunc(strings.Split(argument, "|"), func(name string) bool {
			return !slices.ContainsFunc(kind.Events, func(e *nodes.Event) bool { return e.Name == name })
		})
	}
	faults, _, _ := strings.Cut(argument, ":")
	return slices.Contains([]string{"hit", "longest", "shortest"}, function) &&
		!slices.ContainsFunc(strings.Split(faults, "|"), func(name string) bool { return reg.Fault(name) == nil })
}

// observed is what happened to one system in a run.
type observed struct {
	*experiments.Observation
	system  *experiments.Placed
	skipped Skipped
}

func (o observed) operand(token string) value {
	function, argument := call(token)
	switch {
	case token == "machines":
		return numeric(float64(o.system.Options.Places().Machines()), false)
	case token == "regions":
		return numeric(float64(countRegions(o.Scenario, o.system.Options.Places().Replicas)), false)
	case token == "all-regions":
		return numeric(float64(countRegions(o.Scenario, o.Scenario.Sites)), false)
	case token == "skipped-expiry":
		return truth(slices.Contains(o.skipped.ExpiredIn, o.system.Name))
	case token == "elapsed":
		return span(o.unskipped(o.End))
	case token == "hung-call":
		return span(o.hungCall())
	case token == "broken-writes":
		return numeric(float64(o.brokenWrites()), false)
	case token == "failed-calls":
		return numeric(float64(o.failedCalls()), false)
	case function == "fact":
		return numeric(float64(o.Fact(o.system.Name, argument)), false)
	case function == "sum":
		return numeric(sum(o.key(argument)), false)
	case function == "key":
		v := valueOf(o.key(argument))
		if times, err := dist.ParseDuration(v.text); err == nil {
			return numeric(times.Mean(), true)
		}
		return v
	case function == "events":
		count, _ := o.events(argument)
		return numeric(float64(count), false)
	case function == "gap":
		_, gap := o.events(argument)
		return span(gap)
	case function == "hit":
		return numeric(float64(o.struck(argument).most), false)
	case function == "longest":
		return span(o.struck(argument).longest)
	case function == "shortest":
		return span(o.struck(argument).shortest)
	}
	return literal(token)
}

func (o observed) key(path string) *document.Node {
	return at(o.Scenario.Resolved.Get("systems").Get(o.system.Name), path)
}

// span returns a length of time. For sim.Never it is a word, which is neither less nor more than anything.
func span(length sim.Time) value {
	if length == sim.Never {
		return literal("none")
	}
	return numeric(float64(length), true)
}

// unskipped returns when an instant of the run would have come, had no time been skipped.
func (o observed) unskipped(t sim.Time) sim.Time {
	later := t
	for at, length := range o.skipped.Times { // in any order
		if at <= t {
			later = later.Add(length)
		}
	}
	return later
}

// events returns how many of such events there were, and the least time from one to the next.
func (o observed) events(names string) (count int, gap sim.Time) {
	wanted, last := strings.Split(names, "|"), sim.Start
	gap = sim.Never
	for i := range o.Occurrences {
		if c := &o.Occurrences[i]; c.System == o.system.Name && slices.Contains(wanted, c.Event) {
			now := o.unskipped(c.From)
			if count++; count > 1 {
				gap = min(gap, now-last)
			}
			last = now
		}
	}
	return count, gap
}

// faultTotals sum up the faults that have struck a system.
type faultTotals struct {
	most              int      // machines at one time
	longest, shortest sim.Time // shortest counts only faults that have ended
}

// isAmong tells whether a condition that lists some faults means a kind.
func isAmong(kind *experiments.FaultKind, names []string) bool {
	return slices.Contains(names, kind.Name) || slices.Contains(names, kind.Traits.Like)
}

// struck looks at the faults of an argument such as crash|kill:broker. A fault of a host counts for its guests.
func (o observed) struck(argument string) faultTotals {
	if len(o.Episodes) == 0 {
		return faultTotals{shortest: sim.Never}
	}
	faults, role, _ := strings.Cut(argument, ":")
	own, until, b := o.hosts(o.system.Name, role), make(map[nodes.ID]sim.Time), faultTotals{shortest: sim.Never}
	for _, p := range o.Episodes {
		if p.As == nil || !isAmong(p.As.Kind, strings.Split(faults, "|")) || role == "leader" && !p.Leader {
			continue
		}
		for _, id := range slices.Concat(p.Targets...) {
			if host := o.Homes[id].Host; own[host] {
				length := o.unskipped(min(p.To, o.End)) - o.unskipped(p.From)
				if until[host], b.longest = max(until[host], p.To), max(b.longest, length); p.To <= o.End {
					b.shortest = min(b.shortest, length)
				}
			}
		}
		for host, to := range until {
			if to < p.From {
				delete(until, host)
			}
		}
		b.most = max(b.most, len(until))
	}
	return b
}

// hosts returns those of a system's machines that have a role. Any of them can be the leader.
func (o observed) hosts(system, role string) map[nodes.ID]bool {
	own := make(map[nodes.ID]bool)
	for id, owner := range o.Owners {
		if owner == system && (role == "" || role == "leader" || role == o.Roles[id]) {
			own[o.Homes[id].Host] = true
		}
	}
	return own
}
