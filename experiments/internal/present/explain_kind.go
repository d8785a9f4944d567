package present

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/vocabulary/intro"
	"nines/nodes/ask"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file explains a kind: a type of system, such as raft. intro.Written is its introduction from
// introductions.yaml, and intro.Plain a generated fallback.

// introduce prints the first screen about a kind: what it is, a scenario, its main keys, and
// where to read on.
func (p *Page) introduce(c Catalog, s *experiments.System) {
	in, err := intro.Written(s)
	if err == nil { // a program's own kind may have the name of a built-in one, but not fit its example
		_, err = decode.File(s.Kind, []byte(in.Example), nil, c.Registry)
	}
	if err != nil {
		in = intro.Plain(s)
	}
	p.screen(
		func(p *Page) { p.Paragraphs(openingSentence(s) + ".") },
		func(p *Page) {
			p.runnable(s.Kind, in.Example)
			p.glossExample(in.Example)
		},
		func(p *Page) { p.mainKeys("main key", in.Main) },
		func(p *Page) {
			p.productsOf(c, s)
			p.readOn(c, s)
		},
	)
}

// readOn names the commands to try after the introduction. The manual has links instead.
func (p *Page) readOn(c Catalog, s *experiments.System) {
	if p.markdownLevel > 0 {
		return
	}
	rest := "all keys, events and measures"
	if slices.Contains(c.Registry.Shipped(experiments.Lessons), s.Kind) {
		rest = "all keys and measures, and the built-in lesson of this name"
	}
	p.Table(nil, []table.Row{
		{p.program.Command("explain", s.Kind, "-v"), rest},
		{p.program.Command("explain", "modelling"), "how to model your own system"},
	})
}

// system prints the introduction to a kind, followed by its full reference.
func (p *Page) system(c Catalog, s *experiments.System) {
	p.introduce(c, s)
	if rest := strings.TrimLeft(strings.TrimPrefix(s.Doc, openingSentence(s)), ". \n"); rest != "" {
		p.Line("")
		p.Paragraphs(rest)
	}
	p.params("parameter", s.New().Params())
	p.verbs(s.Verbs)
	if len(s.Events) > 0 {
		p.Line("")
		p.Paragraphs("Events that it reports, for measures such as count(" + s.Events[0].Name + "):")
		var rows []table.Row
		for _, event := range s.Events {
			rows = append(rows, table.Row{"  " + event.Name, event.Doc + coalescingNote(event)})
		}
		p.Table(nil, rows)
	}
	if len(s.Measures) > 0 {
		p.Line("")
		p.Paragraphs("Measures for this kind of system only:")
		var rows []table.Row
		for _, m := range s.Measures {
			rows = append(rows, table.Row{"  " + m.Name, firstSentence(m.Doc)})
		}
		p.Table(nil, rows)
	}
	p.caveats(s)
}

// verbs lists the operations that a kind of system supports.
func (p *Page) verbs(verbs []*ask.Verb) {
	if len(verbs) == 0 {
		return
	}
	names := make([]string, len(verbs))
	for i, v := range verbs {
		names[i] = v.Name
	}
	p.Line("")
	p.Paragraphs("Operations that a workload can send: " + words.List(names, "and") + ".")
}

// openingSentence returns the sentence that says what a kind is, without its full stop.
func openingSentence(s *experiments.System) string { return intro.CutAt(s.Doc, ". ", ".\n") }

// withDefinitions appends to each name of a kind what it is, as in "multi (a store with several
// primaries)". It does so only in the manual, whose readers may arrive at any section by a link.
func (p *Page) withDefinitions(c Catalog, kinds []string) []string {
	if p.markdownLevel == 0 {
		return kinds
	}
	defined := slices.Clone(kinds)
	for i, kind := range kinds {
		if s := c.Registry.System(kind); s != nil && s.Doc != "" {
			what := intro.CutAt(openingSentence(s), " (", ": ")
			defined[i] = "`" + kind + "` (" + strings.ToLower(what[:1]) + what[1:] + ")"
		}
	}
	return defined
}
