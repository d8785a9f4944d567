package steer

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/nodes"
	"nines/sim"
	"nines/workloads"
)

const handStem = "by-hand"

var handName = regexp.MustCompile(`^` + handStem + `(-[0-9]+)?$`)

// ByHand tells whether a load is one that the actions read and write have made.
func ByHand(load string) bool { return handName.MatchString(load) }

// client is who reads or writes.
type client struct {
	system, site string
	// remote is set where the client may have to turn to another machine, or the system has none at
	// the site. Only a step with a user does that, and its site is that of its load.
	remote bool
}

// ask adds a step to the script of a load that is free for it, or of a new one.
func (d *actionWriter) ask(a Action) (drafts []draft, err error) {
	c, err := d.client(a)
	if err != nil {
		return nil, err
	}
	step := document.NewMap(document.NewEntry("at", instant(d.at)))
	if c.remote {
		step.Entries = append(step.Entries, entry("user", "1"))
	} else if c.site != "" {
		step.Entries = append(step.Entries, entry("site", c.site))
	}
	step.Entries = append(step.Entries, entry(a.Do, strconv.FormatUint(a.Key, 10)))
	endpoint := d.endpoint(a)
	if endpoint != "" {
		step.Entries = append(step.Entries, entry("endpoint", endpoint))
	}
	fits := func(s *experiments.Scenario) bool {
		return c.isIn(s) && (endpoint == "" || s.Endpoint(c.system, endpoint) != nil) && s.Verb(c.system, a.Do) != nil && (c.remote || c.served(s))
	}
	for _, l := range d.worlds[0].Scenario.Loads {
		if ByHand(l.Name) && d.takes(&l, c, fits) {
			drafts = append(drafts, d.skipping(d.extend(&l, step), fits)...)
		}
	}
	return append(drafts, d.add("load."+d.unused(handStem, 0), d.load(c, step), fits)...), nil
}

// endpoint returns the first endpoint of a service that does what an action asks for, in all variants
// on screen. It is empty if there is none.
func (d *actionWriter) endpoint(a Action) string {
	for _, e := range d.worlds[0].Scenario.Endpoints(a.System) {
		lacks := func(s *experiments.Scenario) bool { return s.Endpoint(a.System, e.Name) == nil }
		if e.Verb.Name == a.Do && !slices.ContainsFunc(d.shown(), lacks) {
			return e.Name
		}
	}
	return ""
}

// client returns who does an action, if anybody can.
func (d *actionWriter) client(a Action) (client, error) {
	c := client{system: a.System, site: a.Site}
	having := slices.DeleteFunc(d.shown(), func(s *experiments.Scenario) bool { return s.System(c.system) == nil })
	if len(having) == 0 {
		return c, fmt.Errorf("there is no system %q", c.system)
	}
	if !slices.ContainsFunc(having, func(s *experiments.Scenario) bool { return s.Verb(c.system, a.Do) != nil }) {
		return c, having[0].CannotDo(c.system, a.Do)
	}
	if c.site == experiments.Internet {
		c.site = ""
	}
	for _, site := range slices.Backward(sitesOf(having[0], a.Site)) { // in a zone, the first that has a machine
		if there := (client{system: c.system, site: site}); c.site == a.Site || there.served(having[0]) {
			c.site = site
		}
	}
	if having = slices.DeleteFunc(having, func(s *experiments.Scenario) bool { return !c.isIn(s) }); len(having) == 0 {
		return c, fmt.Errorf("there is no site %q", c.site)
	}
	c.remote = slices.ContainsFunc(having, func(s *experiments.Scenario) bool { return !c.served(s) }) ||
		c.site != "" && slices.ContainsFunc(d.worlds, c.mayBeTurnedAway)
	return c, nil
}

// mayBeTurnedAway tells whether a machine at the client's site may be unable to serve it, because
// it does not run or another one leads.
func (c client) mayBeTurnedAway(w *experiments.World) bool {
	if w.Scenario.System(c.system) == nil {
		return false
	}
	return slices.ContainsFunc(w.System(c.system).Members(), func(id nodes.ID) bool {
		n := w.Cluster.Node(id)
		_, isLed := n.Protocol().(experiments.Leader)
		return isLed || n.Site() == c.site && (!n.Up() || n.Paused())
	})
}

func (c client) isIn(s *experiments.Scenario) bool {
	return s.System(c.system) != nil && (c.site == "" || slices.Contains(s.SiteNames(), c.site))
}

// served tells whether the client finds a machine to ask at its own site.
func (c client) served(s *experiments.Scenario) bool {
	return c.site == "" || slices.ContainsFunc(s.System(c.system).Asked(), func(p experiments.Site) bool { return p.Name == c.site && p.Machines > 0 })
}

// takes tells whether a load can send a step of a client at once, in every variant that the step fits.
func (d *actionWriter) takes(l *experiments.Load, c client, fits func(*experiments.Scenario) bool) bool {
	if l.Calls != c.system || len(l.Script) == 0 || l.ByUsers() != c.remote || c.remote && l.Site != c.site {
		return false
	}
	for _, w := range d.worlds {
		i := slices.IndexFunc(w.Groups, func(g *workloads.Group) bool { return g.Name() == l.Name })
		if (i >= 0) != fits(w.Scenario) || i >= 0 && busy(w.Groups[i], w.Engine.Now(), sim.Start) {
			return false
		}
	}
	return true
}

// extend returns a draft in which the script of a load has one more step, in the order of time.
func (d *actionWriter) extend(l *experiments.Load, step *document.Node) []draft {
	var changes []change
	path := "load." + l.Name + ".script"
	for _, s := range d.file.Variants {
		if script := at(s.Resolved, path); script != nil {
			i := slices.IndexFunc(append(slices.Clone(s.Load(l.Name).Script), workloads.Step{At: sim.Never}), func(s workloads.Step) bool { return s.At > d.at })
			changes = append(changes, change{[]string{s.Name}, path, document.NewList(slices.Insert(slices.Clone(script.Items), i, step)...)})
		}
	}
	return d.alter(changes...)[:1]
}

// load returns a new load with one step. Its clients wait as long as the others of the system.
func (d *actionWriter) load(c client, step *document.Node) *document.Node {
	load := document.NewMap(entry("calls", c.system))
	if c.remote {
		load.Entries = append(load.Entries, entry("at", c.site))
	}
	var deadline time.Duration
	for _, s := range d.shown() {
		for i := range s.Loads {
			if l := &s.Loads[i]; l.Calls == c.system {
				deadline = max(deadline, l.Deadline)
			}
		}
	}
	deadline = cmp.Or(deadline, time.Second)
	for _, s := range d.file.Scenarios() { // a run must not end while they wait
		deadline = min(deadline, s.Window.Drain)
	}
	if deadline != time.Second {
		load.Entries = append(load.Entries, document.NewEntry("deadline", length(deadline)))
	}
	load.Entries = append(load.Entries, document.NewEntry("script", document.NewList(step)))
	return load
}
