package decode

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/sim/words"
)

// target reads whom a fault hits.
func (d *decoder) target(s *experiments.Scenario, n *document.Node, fault *experiments.Fault) experiments.Target {
	kind := fault.Kind
	_, strikes := fault.Harm.(experiments.Strikes)
	_, breaks := fault.Harm.(experiments.Breaks)
	switch {
	case kind.Path:
		t := experiments.Target{Text: n.String(), Path: d.String(n)}
		switch known := s.Topology.PathNames(); {
		case n.Kind != document.Text || slices.Contains(known, t.Path):
		case takesTurns(n):
			d.Errorf(n, "%s takes the name of one path: for paths that fail independently, write one fault for each", kind.Name)
		default:
			d.Missing(n, "path", t.Path, known)
		}
		return t
	case kind.Groups:
		return d.groups(s, n, kind)
	case n.Kind == document.List && strikes:
		t := experiments.Target{Groups: []experiments.Selector{d.selector(s, n)}}
		t.Text = t.String()
		return t
	}
	t := document.Read(d.Reader.Reader, n, aSelector, experiments.ParseTarget)
	for _, selector := range t.Groups {
		t.Components = breaks && (!strikes || components(s, selector))
		switch {
		case t.Components && t.Sites != nil:
			d.Errorf(n, "each-site() hits whole sites, not components such as disks")
			return experiments.Target{}
		case t.Components:
			d.consists(s, n, selector)
		default:
			d.chooses(s, n, selector)
		}
	}
	return t
}

// takesTurns tells whether a target is written with each(), each-site() or rolling().
func takesTurns(n *document.Node) bool {
	t, _ := experiments.ParseTarget(n.Text) // the caller reports what is wrong inside
	return t.Each || t.Rolling
}

// spellOutSites puts the sites of each-site() in the place of its argument. Whoever asks what a
// fault may hit then finds whole sites, as in a fault that names them.
func (d *decoder) spellOutSites(s *experiments.Scenario, n *document.Node, t *experiments.Target) {
	if t.Sites == nil || !d.sited {
		return
	}
	var all experiments.Selector
	for _, site := range s.SitesOf(*t.Sites) {
		all.Any = append(all.Any, experiments.Selector{Name: site})
	}
	switch {
	case slices.Contains(s.SiteNames(), ""):
		d.Report(n, "each-site() needs sites, but the scenario has none", "add them, as in sites: {a: 1, b: 1, c: 1}")
	case len(all.Any) == 1:
		t.Groups[t.Side] = all.Any[0]
	case len(all.Any) > 1:
		t.Groups[t.Side] = all
	}
}

const aSelector = "a selector such as A1, store.leader or random(2)"

// selector reads one selector, or a list of them that are meant together. Besides machines,
// it may name these loads.
func (d *decoder) selector(s *experiments.Scenario, n *document.Node, loads ...string) experiments.Selector {
	if n.Kind != document.List {
		selector := document.Read(d.Reader.Reader, n, aSelector, experiments.ParseSelector)
		d.chooses(s, n, selector, loads...)
		return selector
	}
	var together experiments.Selector
	for _, item := range n.Items {
		one := d.selector(s, item, loads...)
		together.Any = append(together.Any, one)
		if item.Kind == document.List {
			d.Errorf(item, "a group cannot contain a nested list: write its machines in one list")
		}
	}
	switch len(together.Any) {
	case 0:
		d.Errorf(n, "the group is empty: name a site, a system or a machine")
	case 1:
		return together.Any[0]
	}
	return together
}

// groups reads the groups between which a fault is.
func (d *decoder) groups(s *experiments.Scenario, n *document.Node, kind *experiments.FaultKind) experiments.Target {
	items := d.oneOrMore(n)
	var t experiments.Target
	for i, item := range items {
		if !takesTurns(item) {
			t.Groups = append(t.Groups, d.selector(s, item, d.named.loads...))
			continue
		}
		if t.Each || t.Rolling {
			d.Errorf(item, "only one group of a fault can have each(), each-site() or rolling()")
		}
		one := document.Read(d.Reader.Reader, item, aSelector, experiments.ParseTarget)
		if one.Groups == nil {
			return experiments.Target{}
		}
		d.chooses(s, item, one.Groups[0])
		t.Each, t.Rolling, t.Sites, t.Side = one.Each, one.Rolling, one.Sites, i
		t.Groups = append(t.Groups, one.Groups[0])
	}
	t.Text = t.String()
	least := kind.Least
	if kind.Rest {
		least = 1
	}
	switch groups := int64(len(items)); {
	case groups == 0:
		d.Errorf(n, "the target is empty: name one or more groups")
	case groups < least:
		d.Errorf(n, "%s needs at least %d groups, not %d", kind.Name, least, groups)
	case kind.Most > 0 && groups > kind.Most:
		d.Errorf(n, "%s takes at most %d groups, not %d", kind.Name, kind.Most, groups)
	}
	d.disjoint(s, items, t)
	return t
}

// disjoint reports a group in which nobody can be left, because an earlier one
// has them all. A group that takes turns has one machine or site at a time, and chooses first.
func (d *decoder) disjoint(s *experiments.Scenario, items []*document.Node, t experiments.Target) {
	for i, group := range t.Groups {
		for j, earlier := range t.Groups[:i] {
			if !takesTurns(items[i]) && !takesTurns(items[j]) && s.Contains(earlier, group) {
				d.Errorf(items[i], "no machine is left for group %q: all are in group %q", group, earlier)
				break
			}
		}
	}
}

// chooses reports a name in a selector that nothing bears.
func (d *decoder) chooses(s *experiments.Scenario, n *document.Node, selector experiments.Selector, loads ...string) {
	for _, one := range selector.Any {
		d.chooses(s, n, one, loads...)
	}
	system, _, _ := strings.Cut(selector.Name, ".")
	if !d.sited || len(s.Systems) < len(d.named.systems) || selector.Name == "" || slices.Contains(d.wrong, system) {
		return // what a system that is wrong would have had is not known
	}
	if !s.Knows(selector.Name) && !(selector.Fixed() && slices.Contains(loads, selector.Name)) {
		e := mistake.Unknown("site, system or machine", selector.Name, s.PlaceNames())
		if e.Lists || e.Hint == "" && strings.ContainsAny(selector.Name, "0123456789") {
			e.Hint = "known here: " + words.Some(places(s), 20)
		}
		d.ReportError(n, e)
	}
}

// places lists what a selector may name, with each row of machines as a range.
func places(s *experiments.Scenario) (all []string) {
	for _, name := range s.PlaceNames() {
		if stem, number := experiments.SplitNumber(name); number > 1 && all != nil && all[len(all)-1] == stem+"1" && s.Knows(stem+"2") {
			all[len(all)-1] += " to " + name
		} else {
			all = append(all, name)
		}
	}
	return all
}
