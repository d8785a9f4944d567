package present

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file prints nines list. A Subject is one entry, and its kind is its category, such as "fault" or
// "measure".

// categorySummaries describes each of kinds in the overview of List.
var categorySummaries = map[string]string{
	"scenario":     "lessons that are ready to run: cap, failover, breaker, ...",
	"system":       "kinds of systems to build with: service, cache, raft, ...",
	"product":      "models of real products: postgres, redis, kafka, ...",
	"fault":        "what can go wrong: crash, partition, slow, ...",
	"measure":      "what to report or check: latency, linearizable, ...",
	"distribution": "random times and keys: exponential, lognormal, zipf, ...",
	"formula":      "analytical results to compare with: erlang-c, mttdl, ...",
	"figure":       "plots that a scenario can draw: timeline, curve, ...",
	"topic":        "short guides: modelling, statistics, exit-codes, ...",
}

// Categories returns the names that ListCategory accepts, apart from their synonyms.
func Categories() (names []string) {
	for _, kind := range kinds {
		names = append(names, kind+"s")
	}
	return append(names, "all")
}

// List prints a one-screen overview of the categories and then, unless OneScreen is set, their contents.
func (p *Page) List(c Catalog) {
	all := c.Subjects()
	p.overview(all)
	if !p.OneScreen {
		p.Line("")
		p.listKinds(c, all, kinds...)
	}
}

// overview prints each category with its number of entries, and the commands to try next.
func (p *Page) overview(all []Subject) {
	p.Paragraphs("A scenario is a YAML file that describes systems, their workload, the faults to inject, and what to measure. " +
		"Run a built-in scenario, or write your own.")
	p.Line("")
	var rows []table.Row
	for _, kind := range kinds {
		rows = append(rows, table.Row{"  " + kind + "s", len(byName(ofKind(kind, all))), categorySummaries[kind]})
	}
	p.section("categories", rows)
	command := func(args ...string) string { return "  " + p.program.Command(args...) }
	p.Heading("next steps")
	p.Table(nil, []table.Row{
		{command("run", "cap"), "run a first lesson, on the CAP theorem"},
		{command("list", "products"), "list one category"},
		{command("list", "all"), "list all categories"},
		{command("explain", "postgres"), "describe any listed name"},
		{command("explain", "modelling"), "learn to model your own system"},
	})
}

// ListCategory prints one of Categories, and reports whether the name is known. It also accepts
// the singular, and the manual's terms "lessons" and "kinds".
func (p *Page) ListCategory(c Catalog, name string) bool {
	kind := strings.TrimSuffix(name, "s")
	kind = cmp.Or(map[string]string{"lesson": "scenario", "kind": "system"}[kind], kind)
	switch {
	case name == "all":
		p.listKinds(c, c.Subjects(), kinds...)
	case slices.Contains(kinds, kind):
		p.listKinds(c, c.Subjects(), kind)
	default:
		return false
	}
	return true
}

// listKinds prints the subjects of the chosen kinds, each kind under its own headings.
func (p *Page) listKinds(c Catalog, all []Subject, chosen ...string) {
	for _, kind := range chosen {
		subjects := ofKind(kind, all)
		switch kind {
		case "fault":
			for _, g := range grouped(subjects, func(s Subject) string { return faultHeading(c.Registry.Fault(s.Name)) }) {
				p.list(g.name, g.subjects)
			}
		case "measure":
			p.listMeasures(c, subjects)
		default:
			p.list(kind+"s", subjects)
		}
	}
	p.Paragraphs("`nines explain NAME` describes an entry. `nines run SCENARIO` runs a scenario.")
}

// faultHeading returns the heading under which a fault is listed, by the type of its target.
func faultHeading(f *experiments.FaultKind) string {
	if f.Groups || f.Path {
		return "faults of the network"
	}
	if _, ok := f.New().(experiments.Breaks); ok {
		return "faults of disks and other components"
	}
	return "faults of machines"
}

// listMeasures prints the common measures, and then the others under the kinds of systems that have them.
func (p *Page) listMeasures(c Catalog, measures []Subject) {
	heading := func(s Subject) string {
		if owners := c.owners(func(m *experiments.Measure) bool { return m.Name == s.Name }); len(owners) > 0 {
			return p.Wrap("measures of "+strings.Join(owners, ", "), p.Style.Columns())
		}
		return "measures"
	}
	for _, g := range grouped(measures, heading) {
		p.list(g.name, g.subjects)
	}
}

// list prints each name once, with its summary. Subjects that share a name share a row.
func (p *Page) list(heading string, all []Subject) {
	var rows []table.Row
	for _, g := range byName(all) {
		var sentences []string
		for _, s := range g.subjects {
			if s.Kind == "scenario" {
				s.Sentence = p.Language.Text(s.Sentence)
			}
			sentences = words.Once(sentences, s.Sentence)
		}
		rows = append(rows, table.Row{"  " + g.name, strings.Join(sentences, ". Or: ")})
	}
	p.section(heading, rows)
}

// names prints the names of some subjects below a heading, or nothing if there are none.
func (p *Page) names(heading string, all []Subject) {
	const indent = "  "
	if len(all) > 0 {
		p.Heading(heading)
		p.Line("%s%s\n", indent, strings.ReplaceAll(p.Wrap(namesOf(all), p.Style.Width-len(indent)), "\n", "\n"+indent))
	}
}

// section prints rows below a heading, or nothing if there are no rows.
func (p *Page) section(heading string, rows []table.Row) {
	if len(rows) > 0 {
		p.Heading(heading)
		p.Table(nil, rows)
		p.Line("")
	}
}

func namesOf(all []Subject) string {
	var names []string
	for _, s := range all {
		names = words.Once(names, s.Name)
	}
	return strings.Join(names, ", ")
}

func ofKind(kind string, all []Subject) []Subject {
	return slices.DeleteFunc(slices.Clone(all), func(s Subject) bool { return s.Kind != kind })
}

// group is the subjects for which the function given to grouped returns the same name.
type group struct {
	name     string
	subjects []Subject
}

// grouped sorts subjects into groups, in the order of their first members.
func grouped(all []Subject, nameOf func(Subject) string) (groups []group) {
	for _, s := range all {
		name := nameOf(s)
		i := slices.IndexFunc(groups, func(g group) bool { return g.name == name })
		if i < 0 {
			i, groups = len(groups), append(groups, group{name: name})
		}
		groups[i].subjects = append(groups[i].subjects, s)
	}
	return groups
}

// byName groups subjects that share a name, such as the measure lost of different kinds of systems.
func byName(all []Subject) []group { return grouped(all, func(s Subject) string { return s.Name }) }
