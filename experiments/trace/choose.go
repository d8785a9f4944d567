package trace

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
)

// Selection says among which requests some are chosen. The zero value is all that began in
// the measured time.
type Selection struct {
	From, To  sim.Time // only those that began in [From, To); To 0 means to the end
	Operation ask.ID   // only this one, measured or not; 0: any
}

const (
	groupsMax  = 32 // of requests that look alike to their clients
	samplesMax = 7  // that are followed of each group, to find those that differ inside
)

// chosenMax is how many requests of each sort are chosen.
var chosenMax = map[Sort]int{Failed: 4, Degraded: 1, Slowest: 2, Typical: 1, Named: 1}

// candidate is a request that may be chosen.
type candidate struct {
	Request
	record *ask.Record
}

// ending is how a request of a load ended.
type ending struct {
	load, reason string
	outcome      ask.Outcome
}

// group is requests that look alike to their clients.
type group struct {
	ending
	records []*ask.Record
}

func endingOf(load string, r *ask.Record) ending {
	if r.Degraded {
		return ending{load, degraded, r.Outcome}
	}
	if r.Outcome == ask.OK {
		return ending{load, "", r.Outcome}
	}
	return ending{load, r.Reason, r.Outcome}
}

// nameOf returns what an operation asks for.
func nameOf(o *ask.Operation) string {
	if o.Endpoint != nil {
		return o.Endpoint.Name
	}
	return o.Verb.Name
}

// includes tells whether a request may be chosen. One that the run did not see to its end may not.
func (s Selection) includes(r *ask.Record, seen *experiments.Observation) bool {
	if s.Operation != 0 {
		return r.ID.Operation() == s.Operation
	}
	w := seen.Scenario.Window
	return r.Invoke >= max(s.From, w.From) && r.Invoke < cmp.Or(s.To, sim.Never) && r.Return <= seen.End
}

// groups sorts the requests of the loads, the largest group first.
func (s Selection) groups(seen *experiments.Observation) (all []*group) {
	type key struct {
		ending
		name string
	}
	known := make(map[key]*group)
	users := slices.ContainsFunc(seen.Scenario.Loads, func(l experiments.Load) bool { return !l.Flood })
	for number, a := range seen.Askings[:len(seen.Loads)] {
		if users && s.Operation == 0 && seen.Scenario.Loads[number].Flood { // it would crowd them out
			continue
		}
		for i := range a.Journal.Records {
			r := &a.Journal.Records[i]
			if !s.includes(r, seen) {
				continue
			}
			k := key{endingOf(a.From, r), nameOf(&r.Operation)}
			g := known[k]
			if g == nil {
				g = &group{ending: k.ending}
				known[k], all = g, append(all, g)
			}
			g.records = append(g.records, r)
		}
	}
	slices.SortStableFunc(all, func(a, b *group) int { return len(b.records) - len(a.records) })
	return all
}

// shortlist returns the requests that are worth following, the most telling of each sort first.
// It needs only what the clients saw.
func (s Selection) shortlist(seen *experiments.Observation) (list []candidate) {
	groups := s.groups(seen)
	alike, of := make(map[ending]int64), make(map[string]int64)
	for _, g := range groups {
		alike[g.ending] += int64(len(g.records))
		of[g.load] += int64(len(g.records))
	}
	add := func(sort Sort, g *group, r *ask.Record) {
		c := candidate{Request{Operation: r.ID.Operation(), Sort: sort, Alike: alike[g.ending], Of: of[g.load]}, r}
		if sort == Slowest || sort == Typical {
			c.Alike = int64(len(g.records))
		}
		list = append(list, c)
	}
	if s.Operation != 0 && groups != nil {
		add(Named, groups[0], groups[0].records[0])
		return list
	}
	for _, sort := range []Sort{Failed, Degraded} {
		such := ofSort(groups, sort)
		for _, eighth := range [samplesMax]int{4, 0, 8, 2, 6, 1, 7} {
			for _, g := range such[:min(len(such), groupsMax)] {
				add(sort, g, g.records[(len(g.records)-1)*eighth/8])
			}
		}
	}
	good := ofSort(groups, Slowest)
	for _, g := range good {
		slices.SortStableFunc(g.records, slower)
	}
	slices.SortStableFunc(good, func(a, b *group) int { return slower(a.records[0], b.records[0]) })
	for _, g := range good[:min(len(good), groupsMax)] {
		add(Slowest, g, g.records[0])
	}
	if len(good) > 0 && len(good[0].records) > 2 {
		add(Typical, good[0], good[0].records[len(good[0].records)/2])
	}
	return list
}

func slower(a, b *ask.Record) int { return cmp.Compare(b.Return-b.Invoke, a.Return-a.Invoke) }

func ofSort(groups []*group, sort Sort) []*group {
	return slices.DeleteFunc(slices.Clone(groups), func(g *group) bool {
		switch {
		case g.outcome != ask.OK:
			return sort != Failed
		case g.reason == degraded:
			return sort != Degraded
		}
		return sort != Slowest
	})
}

// choose follows the candidates, and keeps those that differ from the earlier ones in how they
// ended, or in where and why.
func (h *hops) choose(list []candidate) (chosen []Request) {
	type mark struct {
		sort                    Sort
		status, system, trouble string
	}
	marks, count := make(map[mark]bool), make(map[Sort]int)
	for _, c := range list {
		if count[c.Sort] == chosenMax[c.Sort] {
			continue
		}
		c.Root, c.Omitted = h.tree(c)
		o := c.Origin()
		m := mark{c.Sort, c.Root.Status(), cmp.Or(o.Peer.System, o.At.System), c.trouble(o)}
		if !marks[m] {
			marks[m], chosen = true, append(chosen, c.Request)
			count[c.Sort]++
		}
	}
	return chosen
}
