package placement

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"nines/experiments/internal/failure/modes"
	"nines/sim"
)

// sampled is how many cases stand for a group, and how many layouts for a history.
const sampled = 256

// urn holds things with weights.
type urn[T any] struct {
	things []T
	upTo   []float64 // the weights, added up
	total  float64
}

func (u *urn[T]) add(thing T, weight float64) {
	u.total += weight
	u.things, u.upTo = append(u.things, thing), append(u.upTo, u.total)
}

func (u *urn[T]) sample(draws *sim.Stream) []T {
	all := make([]T, sampled)
	for i := range all {
		all[i] = u.things[sort.SearchFloat64s(u.upTo, draws.Float64()*u.total)]
	}
	return all
}

// Sample returns the layouts of some random instants.
func (h *History) Sample() []modes.Layout {
	var all urn[modes.Layout]
	for _, v := range h.spells {
		all.add(h.layouts[v.layout], v.weight)
	}
	return all.sample(&h.draws)
}

// Divide returns the classes of a risk, each divided by the pods that its incidents take.
func (h *History) Divide(r *modes.Risk) (all []*modes.Class) {
	d := division{History: h, risk: r, visits: h.onsets[r], chances: make([]float64, len(h.layouts))}
	if d.visits == nil {
		d.visits = h.spells
	}
	var total float64
	for _, v := range d.visits {
		total += v.weight
	}
	for _, v := range d.visits {
		d.chances[v.layout] += v.weight / total
	}
	for _, c := range r.Classes {
		if slices.ContainsFunc(slices.Concat(c.Groups...), func(turn int64) bool { return d.reach(turn) != nil }) {
			all = append(all, d.divide(c)...)
		} else {
			all = append(all, c)
		}
	}
	return all
}

// division is a history as one risk meets it.
type division struct {
	*History
	risk    *modes.Risk
	visits  []visit
	chances []float64 // by layout
}

// reach returns the sets of nodes that an incident may hit that is aimed at one target.
func (d *division) reach(target int64) (sets [][]int) {
	add := func(nodes ...int) {
		if nodes != nil && !slices.ContainsFunc(sets, func(known []int) bool { return slices.Equal(known, nodes) }) {
			sets = append(sets, nodes)
		}
	}
	for turn := range d.risk.Turns {
		if turn != target && d.risk.AimsAtEach() {
			continue
		}
		for _, h := range d.hits[aim{d.risk.Name, turn}] {
			add(h.nodes...)
			for _, p := range h.pods {
				for _, n := range d.services[p.service].nodes {
					add(n)
				}
			}
		}
	}
	return sets
}

// merged joins the groups whose targets are nodes of one zone with nothing but pods.
func (d *division) merged(groups [][]int64) (all [][]int64) {
	byZone := make(map[string]int)
	for _, turns := range groups {
		if sets := d.reach(turns[0]); len(sets) == 1 && d.nodes[sets[0][0]].onlyPods {
			zone := d.nodes[sets[0][0]].zone
			if i, ok := byZone[zone]; ok {
				all[i] = slices.Concat(all[i], turns)
				continue
			}
			byZone[zone] = len(all)
		}
		all = append(all, turns)
	}
	return all
}

// lossesOf returns one for each deployment that some set of nodes has wholly, or else the worst.
func (c *Cluster) lossesOf(l modes.Layout, sets [][]int) (all []modes.PodLoss) {
	worst := modes.NoPods
	for _, nodes := range sets {
		for i := range c.services {
			switch e := c.services[i].extent(l[i], nodes); {
			case e == modes.OnlyPod || e == modes.GatheredPods:
				all = append(all, modes.PodLoss{Extent: e, Deployment: c.services[i].name})
			case e == modes.CrowdedPods || worst == modes.NoPods:
				worst = e
			}
		}
	}
	if all == nil {
		return []modes.PodLoss{{Extent: worst}}
	}
	return all
}

// incident is one target in one layout.
type incident struct {
	group, layout int
	turn          int64
	losses        []modes.PodLoss
}

// divide files each incident under the rarest of its losses, so that a common one hides none.
func (d *division) divide(c *modes.Class) (classes []*modes.Class) {
	var all []incident
	groups, frequencies := d.merged(c.Groups), make(map[modes.PodLoss]float64)
	for group, turns := range groups {
		for _, turn := range turns {
			sets := d.reach(turn)
			for layout, chance := range d.chances {
				if chance > 0 {
					all = append(all, incident{group, layout, turn, d.lossesOf(d.layouts[layout], sets)})
				}
			}
		}
	}
	for _, in := range all {
		for _, loss := range in.losses {
			frequencies[loss] += d.chances[in.layout]
		}
	}
	var losses []modes.PodLoss
	filed := make(map[modes.PodLoss][]incident)
	for _, in := range all {
		loss := slices.MinFunc(in.losses, func(a, b modes.PodLoss) int { return cmp.Compare(frequencies[a], frequencies[b]) })
		if filed[loss] == nil {
			losses = append(losses, loss)
		}
		filed[loss] = append(filed[loss], in)
	}
	for _, loss := range losses {
		part := d.partOf(*c, groups, filed[loss])
		part.Pods = loss
		classes = append(classes, part)
	}
	return classes
}

// partOf narrows a class down to some incidents.
func (d *division) partOf(c modes.Class, groups [][]int64, incidents []incident) *modes.Class {
	urns, shares := make([]urn[modes.Case], len(groups)), make([]float64, len(d.layouts))
	targets := float64(d.risk.Targets)
	for _, in := range incidents {
		urns[in.group].add(modes.Case{Turn: in.turn, Layout: d.layouts[in.layout]}, d.chances[in.layout]/targets)
		shares[in.layout] += 1 / targets
	}
	c.Groups = nil
	for group, cases := range urns {
		if cases.total > 0 {
			c.Groups = append(c.Groups, groups[group])
			c.Cases = append(c.Cases, cases.sample(&d.draws))
			c.Shares = append(c.Shares, cases.total)
		}
	}
	c.ShareError = d.standardError(shares, c.Share()) / c.Share()
	return &c
}

// standardError returns that of the mean of a value that each layout has, by batch means.
func (d *division) standardError(values []float64, mean float64) float64 {
	var residuals [batches]float64
	var total, squares float64
	for _, v := range d.visits {
		residuals[v.batch] += float64(v.weight * (values[v.layout] - mean))
		total += v.weight
	}
	for _, r := range residuals {
		squares += float64(r * r)
	}
	return math.Sqrt(squares) / total
}
