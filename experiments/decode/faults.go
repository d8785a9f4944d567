package decode

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/kinds"
	"nines/experiments/param"
	"nines/sim/words"
)

// faults reads the faults and their schedules.
func (d *decoder) faults(s *experiments.Scenario, n *document.Node) {
	expected := 0.0
	var names []string
	for _, kind := range d.registry.Faults {
		names = words.Once(names, kind.Name)
	}
	for _, entry := range d.Named(n) {
		f := d.Map(entry.Value)
		name, target := f.Choose(d.possible(names, entry.Value)...)
		kind := kinds.Fault(d.registry, name)
		if kind == nil {
			for _, p := range scheduleKeys() {
				f.Get(p.Name)
			}
			f.Abandon()
			continue
		}
		fault := experiments.Fault{Name: entry.Key.Text, Kind: kind, Harm: kind.New()}
		fault.Target = d.target(s, target, &fault)
		if harm, ok := fault.Harm.(selective); ok && d.sited && d.wrong == nil && len(s.Systems) == len(d.named.systems) {
			d.applies(s, target, harm, fault.Target.Groups)
		}
		if t := &fault.Target; kind.Whole && (t.Each || t.Rolling || slices.ContainsFunc(t.Groups, experiments.Selector.Draws)) {
			d.Errorf(target, "a %s targets a whole system, and goes through its machines by itself: write only the name of the system", kind.Name)
		}
		d.spellOutSites(s, target, &fault.Target)
		right := d.Read(f, fault.Harm.Params(), "faults."+fault.Name)
		d.schedule(s, &fault, f)
		f.Done()
		if checked, ok := fault.Harm.(experiments.Checked); ok && right {
			if param, err := checked.Check(s); err != nil {
				d.Errorf(cmp.Or(entry.Value.Get(param), entry.Key), "%w", err)
			}
		}
		if before := expected; before <= experiments.EpisodesMax && !s.Computed() {
			expected += fault.Expected(s.Window.End()) * float64(schedules(s, &fault))
			d.atMost(entry.Key, expected, experiments.EpisodesMax, "fault occurrences")
		}
		s.Faults = append(s.Faults, fault)
	}
	for _, fault := range s.Faults {
		if fault.Follows != "" {
			d.follows(s, fault.Follows, n.Get(fault.Name).Get("follows"))
		}
	}
}

// possible returns the kinds that a fault can be of. A word that is a parameter of another kind
// in its map is that parameter, as errors is in a release.
func (d *decoder) possible(kinds []string, fault *document.Node) []string {
	for _, e := range fault.Entries {
		if kind := d.registry.Fault(e.Key.Text); kind != nil {
			table := param.Without(kind.New().Params(), kind.Name)
			kinds = slices.DeleteFunc(slices.Clone(kinds), func(name string) bool { return len(param.Only(table, name)) > 0 })
		}
	}
	return kinds
}

// selective is a fault that applies only to some kinds of systems.
type selective interface {
	// CheckTarget returns an error if the fault applies to no machine of a selector's name.
	CheckTarget(s *experiments.Scenario, name string) error
}

// applies reports names that exist, but that a fault can do nothing to.
func (d *decoder) applies(s *experiments.Scenario, n *document.Node, harm selective, selectors []experiments.Selector) {
	for _, one := range selectors {
		if one.Any != nil {
			d.applies(s, n, harm, one.Any)
		} else if err := harm.CheckTarget(s, one.Name); err != nil && s.Knows(one.Name) {
			d.Errorf(n, "%w", err)
		}
	}
}

// follows reports a fault that no other can come after.
func (d *decoder) follows(s *experiments.Scenario, name string, n *document.Node) {
	first := s.Fault(name)
	if first == nil {
		if !slices.Contains(d.named.faults, name) {
			d.Missing(n, "fault", name, d.named.faults)
		}
		return
	}
	if _, wild := first.Harm.(experiments.Monkey); wild || first.Follows != "" || first.Target.Components && first.Target.Each {
		d.Errorf(n, "`follows` cannot name a `monkey`, a fault on each(disk), or a fault that itself follows another")
	}
}

// related checks the keys that tie an episode to others.
func (d *decoder) related(fault *experiments.Fault, f *document.Fields, wild bool) {
	t, follows := fault.Target, f.Get("follows") != nil
	for _, rule := range []struct {
		key   string
		holds bool
		needs string
	}{
		{"together", t.Each, "a target such as each(db) or each-site()"},
		{"stagger", t.Rolling, "a target such as rolling(web)"},
		{"follows", !t.Each && !t.Rolling, "a target without each(), each-site() or rolling()"},
		{"follows", cmp.Or(f.Get("at"), f.Get("every"), f.Get("life")) == nil, `a fault without "at", "every" and "life": set the delay with "wait"`},
		{"wait", follows, `"follows"`},
		{"chance", follows, `"follows"`},
		{"if", follows || fault.If != experiments.Failing, `"follows" when its value is "failing"`},
		{"if", !follows || fault.If != experiments.Calm, `a fault without "follows" when its value is "calm"`},
	} {
		switch n := f.Get(rule.key); {
		case n == nil:
		case wild || t.Components && t.Each:
			d.Errorf(n, "%q does not apply to `monkey` or to a fault on each(disk)", rule.key)
			return
		case !rule.holds:
			d.Errorf(n, "%q needs %s", rule.key, rule.needs)
		}
	}
}

// atMost reports too much of something, at the part with which it got too much.
func (d *decoder) atMost(n *document.Node, expected, most float64, what string) {
	if expected > most {
		about := fmt.Sprintf("about %.3g", expected)
		if math.IsInf(expected, 1) {
			about = "infinitely many"
		}
		d.Errorf(n, "%s %s in a run are too many: at most %.0f", about, what, most)
	}
}

// schedules returns how many schedules a fault has: one, or one for each machine or site.
func schedules(s *experiments.Scenario, f *experiments.Fault) int64 {
	switch {
	case !f.Target.Each:
		return 1
	case f.Target.Sites != nil:
		return int64(len(s.SitesOf(*f.Target.Sites)))
	case f.Target.Components:
		_, components := s.Worn(f.Target.Groups[0].Name)
		return components
	}
	return machinesOf(s)
}

// schedule reads when a fault strikes, for how long and how often.
func (d *decoder) schedule(s *experiments.Scenario, fault *experiments.Fault, f *document.Fields) {
	table := slices.DeleteFunc(fault.Schedule.Keys(), func(p param.Param) bool {
		return p.Yields && (p.Name == fault.Kind.Name || len(param.Only(fault.Harm.Params(), p.Name)) > 0)
	})
	f.Get(recordsKey) // it has been expanded already, but a misspelling should lead to it
	if hasReplay(fault, f) {
		d.replay(s, fault, f, table)
		return
	}
	if repaired, ok := fault.Harm.(experiments.Repaired); ok {
		table = param.Without(table, "repair")
		repair := repaired.Repair()
		fault.Mend, repair.Serial = repair.Time, repair.Serial || repair.Repairers == 1
	}
	monkey, wild := fault.Harm.(experiments.Monkey)
	if wild {
		usually(table, monkey.Usual(s.Window))
	}
	right := d.Read(f, table, "faults."+fault.Name)
	when, last := f.Get("at"), f.Get("for")
	every, life, repair, until := f.Get("every"), f.Get("life"), f.Get("repair"), f.Get("until")
	fault.Lasts = last != nil
	var share *document.Node
	if len(param.Only(table, "availability")) > 0 {
		share = f.Get("availability")
	}
	if share != nil && right {
		d.availability(fault, f, share)
	}
	fault.Unphased = fault.Every != nil && when == nil && !wild
	if never := cmp.Or(when, life, share, every, f.Get("follows")) == nil && !wild; never && repair != nil {
		d.Report(repair, fmt.Sprintf("%q says how long the fault lasts, but nothing says when it occurs", d.word(fault, "repair")), "add mtbf: 30d, or at: 10s")
	} else if never {
		f.Need("at")
	}
	if end := s.Window.End(); when != nil && (every == nil || wild) && fault.At >= end && s.Window.To > 0 {
		d.Errorf(when, "the fault would occur after the run, which ends at %s", seconds(end))
	}
	if last != nil && repair != nil {
		d.Errorf(repair, "%q and %q exclude each other: both say how long the fault lasts", d.word(fault, "for"), d.word(fault, "repair"))
	}
	if life != nil && every != nil {
		d.Errorf(every, "%q and %q exclude each other: both say when the fault repeats", d.word(fault, "life"), "every")
	}
	if until != nil && cmp.Or(every, life, share) == nil && !wild {
		d.Errorf(until, "the fault occurs only once: %q applies to a fault that repeats with %q or %q", "until", "every", "life")
	}
	if until != nil && fault.Until <= fault.At {
		d.Errorf(until, "`until` must be later than the first occurrence")
	}
	d.related(fault, f, wild)
	if fault.Repairers > 0 {
		d.repairers(fault, f)
	}
	if fault.Hits != nil {
		d.shock(fault, f, wild)
	}
	if wild {
		d.monkey(fault, f)
		return
	}
	d.recurring(fault, f)
	d.wearing(s, fault, f)
}

// repairers checks a fault whose targets wait for their repairs.
func (d *decoder) repairers(fault *experiments.Fault, f *document.Fields) {
	n := f.Get("repair")
	discipline := n.Get("discipline")
	switch {
	case !fault.Target.Each || fault.Hits != nil:
		d.Report(n, "repairs can queue only if each target fails by itself", "use a target such as each(db) or each-site(), without `hits`")
	case fault.Every != nil || fault.Together > 0 || fault.Availability > 0:
		d.Report(n, "a queue of repairs excludes `every`, `together` and `availability`", "say how long a target works with `life`")
	case discipline != nil && discipline.Text == "serial" && fault.Repairers > 1:
		d.Errorf(discipline, "serial repair has only one repairer")
	}
}

// word returns the name under which the author has written a key of a fault.
func (d *decoder) word(fault *experiments.Fault, key string) string {
	return cmp.Or(d.spelt[[3]string{"faults", fault.Name, key}], key)
}

// monkey reports what a monkey cannot do.
func (d *decoder) monkey(fault *experiments.Fault, f *document.Fields) {
	if t := fault.Target; t.Each || t.Rolling || len(t.Groups) > 0 && !t.Groups[0].Fixed() {
		d.Report(f.Get(fault.Kind.Name), "`monkey` chooses its own targets", "name the machines that it may choose from: all, or sites, systems and machines joined by +")
	}
	if life := f.Get("life"); life != nil {
		d.Errorf(life, "%q does not apply to `monkey`: set how often it injects faults with %q", d.word(fault, "life"), "every")
	}
	if at := f.Get("at"); at != nil && f.Get("until") == nil && fault.At >= fault.Until {
		d.Report(at, "by default `monkey` stops at "+seconds(fault.Until)+", before it begins", "set when it stops with `until`")
	}
}

// usually gives keys of a schedule a default.
func usually(table []param.Param, usual experiments.Schedule) {
	for _, entry := range usual.Entries() {
		i := slices.IndexFunc(table, func(p param.Param) bool { return p.Name == entry.Key.Text })
		table[i].Default = entry.Value.Text
	}
}

// recurring checks what makes a fault come back.
func (d *decoder) recurring(fault *experiments.Fault, f *document.Fields) {
	every, last := f.Get("every"), cmp.Or(f.Get("for"), f.Get("repair"))
	switch {
	case fault.Kind.Instant && last != nil:
		d.Errorf(last, "%s is instantaneous and its effect is permanent, so it has no duration", fault.Kind.Name)
	case !fault.Kind.Instant && every != nil && last == nil && fault.Mend == nil:
		d.Report(every, "the fault repeats, but its first occurrence never ends", "say how long it lasts: for: 1s, or repair: exponential(1s)")
	}
	if fault.Target.Rolling && every == nil && f.Get("stagger") == nil {
		d.Errorf(f.Get(fault.Kind.Name), "rolling() goes from machine to machine: say how often with %q", "every")
	}
}
