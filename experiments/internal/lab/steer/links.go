package steer

import (
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/nodes"
	"nines/sim"
)

// cut parts two sites, or a site or some machines from everybody else.
func (d *actionWriter) cut(a Action) ([]draft, error) {
	if len(a.Sites) == 0 {
		selectors, err := d.selectors(a.Machines)
		return d.strike("cut", faultkind.Partition, together(selectors), selectors), err
	}
	if err := d.checkLink(a.Sites); err != nil {
		return nil, err
	}
	target := document.NewText(a.Sites[0])
	if len(a.Sites) == 2 {
		target = document.NewList(target, document.NewText(a.Sites[1]))
	}
	return d.strike("cut", faultkind.Partition, target, a.Sites), nil
}

func (d *actionWriter) checkLink(places []string) error {
	if len(places) > 2 || len(places) == 2 && places[0] == places[1] {
		return errors.New("a link is between two sites")
	}
	for _, place := range places {
		if !slices.ContainsFunc(d.shown(), func(s *experiments.Scenario) bool { return sitesOf(s, place) != nil }) {
			return fmt.Errorf("there is no site %q that can be partitioned", place)
		}
	}
	return nil
}

// sitesOf returns the sites of a zone, or the one of a name.
func sitesOf(s *experiments.Scenario, place string) (sites []string) {
	for _, site := range s.SiteNames() {
		if place != "" && (site == place || s.Zones != nil && s.Topology.Zone(site) == place) {
			sites = append(sites, site)
		}
	}
	return sites
}

// parts tells whether an episode keeps messages from some machines. One that only makes links worse does not.
func parts(_ *experiments.World, p *experiments.Episode) bool {
	return p.As.Kind.Groups && !p.As.Kind.Passable || p.As.Kind.Path
}

// heal ends the cuts of a link, those around some machines, or all.
func (d *actionWriter) heal(a Action) ([]draft, error) {
	if len(a.Sites) > 0 {
		return d.healLink(a.Sites)
	}
	found := d.inForce(parts)
	if len(a.Machines) > 0 {
		if _, err := d.selectors(a.Machines); err != nil {
			return nil, err
		}
		if found = slices.DeleteFunc(found, func(e episode) bool { return !e.isolates(a.Machines) }); len(found) == 0 {
			return nil, fmt.Errorf("%s not isolated; to end a partition between sites, heal their link", are(a.Machines))
		}
	}
	if len(found) == 0 {
		return nil, errors.New("there is no partition")
	}
	changes, err := d.finish(found)
	return d.alter(changes...), err
}

// isolates tells whether an episode cuts off some machines rather than their sites.
func (e episode) isolates(names []string) bool {
	_, bySites := e.sides()
	for _, n := range machines(e.world, names) {
		i := e.Group(n.ID()) - 1
		if i < 0 {
			continue
		}
		larger := func(other []nodes.ID) bool { return len(other) > len(e.Targets[i]) }
		if within(e.world, e.servers(e.Targets[i]), names) || !bySites && slices.ContainsFunc(e.Targets, larger) {
			return true
		}
	}
	return false
}

// servers returns a group without its clients.
func (e episode) servers(group []nodes.ID) []nodes.ID {
	for _, g := range e.world.Groups {
		group = slices.DeleteFunc(slices.Clone(group), func(id nodes.ID) bool { return slices.Contains(g.Machines(), id) })
	}
	return group
}

// sides returns the groups, from 1, in which the machines of each site are; 0 stands for none.
// bySites tells that each site is on one side.
func (e episode) sides() (sides map[string][]int, bySites bool) {
	group := make(map[nodes.ID]int)
	for i, ids := range e.Targets {
		for _, id := range ids {
			group[id] = i + 1
		}
	}
	sides, bySites = make(map[string][]int), true
	for _, n := range e.world.Cluster.All() {
		if side := group[n.ID()]; !slices.Contains(sides[n.Site()], side) {
			sides[n.Site()] = append(sides[n.Site()], side)
			bySites = bySites && len(sides[n.Site()]) == 1
		}
	}
	return sides, bySites
}

// link is a pair of sites.
type link [2]string

// links returns the pairs of sites between which an episode cuts something: those that some places
// mean, and the others.
func (e episode) links(places []string) (meant, others []link) {
	s := e.world.Scenario
	sides, _ := e.sides()
	one, other, sites := sitesOf(s, places[0]), sitesOf(s, places[len(places)-1]), s.SiteNames()
	between := func(a, b string) bool {
		return slices.Contains(one, a) && slices.Contains(other, b) == (len(places) == 2)
	}
	for i, a := range sites {
		for _, b := range sites[i+1:] {
			switch {
			case !apart(sides[a], sides[b]):
			case between(a, b) || between(b, a):
				meant = append(meant, link{a, b})
			default:
				others = append(others, link{a, b})
			}
		}
	}
	return meant, others
}

func apart(these, those []int) bool {
	return slices.ContainsFunc(these, func(a int) bool {
		return a > 0 && slices.ContainsFunc(those, func(b int) bool { return b > 0 && b != a })
	})
}

// healLink ends the cuts between two places, or between one and all others. Isolated machines stay so
// if the link as a whole is cut too.
func (d *actionWriter) healLink(places []string) ([]draft, error) {
	if err := d.checkLink(places); err != nil {
		return nil, err
	}
	found := slices.DeleteFunc(d.inForce(parts), func(e episode) bool { meant, _ := e.links(places); return meant == nil })
	if len(found) == 0 {
		return nil, errors.New("this link is not partitioned")
	}
	partial := func(e episode) bool { _, bySites := e.sides(); return !bySites }
	if whole := slices.DeleteFunc(slices.Clone(found), partial); len(whole) > 0 {
		found = whole
	}
	wider := func(e episode) bool { _, others := e.links(places); return others != nil }
	if own := slices.DeleteFunc(slices.Clone(found), wider); len(places) == 1 && len(own) > 0 {
		found = own // other sites that are cut off stay so
	}
	begins := d.at
	changes, err := d.finish(found)
	if err != nil {
		return nil, err
	}
	return d.keeping(found, places, begins, changes), nil
}

// restMax is how many faults may go on with what is left of a cut.
const restMax = 4

// keeping returns drafts that make changes which end some cuts, and in which new faults go on
// with their other links. The last ones do without these faults.
func (d *actionWriter) keeping(ended []episode, places []string, begins sim.Time, changes []change) (drafts []draft) {
	var rest []change
	var done []string
	for _, e := range ended {
		_, others := e.links(places)
		_, bySites := e.sides()
		if others == nil && bySites || slices.Contains(done, e.Fault) {
			continue
		}
		done = append(done, e.Fault)
		targets := pairs(others)
		if !bySites || e.As.Kind.Traits.Links != faultkind.Split || len(targets) > restMax {
			d.note = "Fault \"" + e.Fault + "\" ends on all links that it affects."
			continue
		}
		for _, target := range targets {
			name := d.unused("cut", 1)
			d.reserved = append(d.reserved, name)
			rest = append(rest, change{variantsOf(ended, e.Fault), "faults." + name, e.remainder(target, begins)})
		}
	}
	if rest == nil {
		return d.alter(changes...)
	}
	all := slices.Concat(changes, rest)
	return append(d.alter(all...)[:1], d.inVariants(all)...)
}

func variantsOf(episodes []episode, fault string) (variants []string) {
	for _, e := range episodes {
		if e.Fault == fault {
			variants = append(variants, e.world.Scenario.Name)
		}
	}
	return variants
}

// pairs returns targets of partitions that cut exactly some links, which are sorted by their first site.
func pairs(links []link) (targets []*document.Node) {
	var sides [][2][]string
	for len(links) > 0 {
		site, far := links[0][0], []string(nil)
		for ; len(links) > 0 && links[0][0] == site; links = links[1:] {
			far = append(far, links[0][1])
		}
		if i := slices.IndexFunc(sides, func(s [2][]string) bool { return slices.Equal(s[1], far) }); i >= 0 {
			sides[i][0] = append(sides[i][0], site)
		} else {
			sides = append(sides, [2][]string{{site}, far})
		}
	}
	for _, s := range sides {
		targets = append(targets, document.NewList(together(s[0]), together(s[1])))
	}
	return targets
}

// remainder returns a fault that goes on with a partition between other groups, until that would have ended.
func (e episode) remainder(target *document.Node, from sim.Time) *document.Node {
	rest := document.NewMap(document.NewEntry(e.As.Kind.Name, target), document.NewEntry("at", instant(from)))
	if e.As.Lasts {
		rest = yamledit.With(rest, []string{"for"}, length(max(0, e.From.Add(e.As.For).Sub(from))))
	}
	for _, p := range e.As.Harm.Params() {
		if n := at(e.world.Scenario.Resolved, "faults."+e.Fault+"."+p.Name); n != nil && n.Text != p.Default {
			rest = yamledit.With(rest, []string{p.Name}, n)
		}
	}
	return rest
}
