package present

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/intro"
	"nines/experiments/internal/vocabulary/product"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file explains a product: a preset, such as postgres, that configures a generic kind of system to
// behave like real software. A Subject is anything that nines explain can describe; its fields are
// category, owner, name, summary and the function that prints it.

// products returns a subject for each product.
func (c Catalog) products() (all []Subject) {
	for _, one := range product.All(c.Registry) {
		all = append(all, Subject{"product", "", one.Name, standsFor(one), func(p *Page) {
			if p.Verbose || p.markdownLevel > 0 {
				p.wholeProduct(one)
			} else {
				p.productScreen(one)
			}
		}})
	}
	return all
}

// standsFor names the real product and version, and the kind that models it.
func standsFor(one *product.Product) string {
	return strings.TrimSpace(one.Title+" "+one.Version) + ", modelled with the kind " + one.Kind.Kind
}

// productsOf names the products of a kind.
func (p *Page) productsOf(c Catalog, s *experiments.System) {
	var names []string
	for _, one := range product.All(c.Registry) {
		if one.Kind == s {
			names = append(names, one.Name)
		}
	}
	if len(names) > 0 {
		p.Paragraphs("For a real product's defaults, write kind: " + words.List(names, "or") + ".")
	}
}

// productScreen prints the introduction to a product.
func (p *Page) productScreen(one *product.Product) {
	const aboutColumns, noteColumns = 4 * screenColumns, 2 * screenColumns // the lines that a screen can spare
	const limitationColumns = 300                                          // four lines, less the space that wrapping leaves at their ends
	in := intro.OfProduct(one)
	p.screen(
		func(p *Page) { p.Paragraphs(shortened(standsFor(one)+". "+one.About, aboutColumns)) },
		func(p *Page) { p.failoverTime(in.Failover) },
		func(p *Page) { p.runnable(one.Name, in.Example) },
		func(p *Page) { p.mainKeys("under `settings`", in.Main) },
		func(p *Page) {
			p.Paragraphs(shortened(measuredText(one), noteColumns))
			if len(one.Differences) > 0 {
				p.Paragraphs(shortened("Limitation: "+one.Differences[0].Text, limitationColumns))
			}
			p.Paragraphs(fmt.Sprintf("`%s` lists %s and %s.", p.program.Command("explain", one.Name, "-v"),
				words.Count(len(one.Settings), "setting"), words.Count(len(one.Differences), "known limitation")))
		},
	)
}

// measuredText says whether the model was compared with the real product.
func measuredText(one *product.Product) string {
	return "Measured on the real product: " + cmp.Or(one.Measured, "No.")
}

// failoverTime prints nothing if f is nil.
func (p *Page) failoverTime(f *intro.Failover) {
	if f == nil {
		return
	}
	text := func(s intro.Seconds) string {
		if s.Min == 0 {
			return fmt.Sprintf("under %ds", s.Max)
		}
		return fmt.Sprintf("about %d-%ds", s.Min, s.Max)
	}
	p.Paragraphs("Failover time (simulated, default settings): writes fail for " + text(f.Crash) +
		" if the leader's machine crashes, and for " + text(f.Kill) + " if its process is killed.")
}

func productExample(one *product.Product) string { return cmp.Or(one.Example, "{kind: "+one.Name+"}") }

// wholeProduct prints the full reference of a product, for -v and for the manual.
func (p *Page) wholeProduct(one *product.Product) {
	p.Paragraphs(standsFor(one) + ". " + one.About + "\n\n" + measuredText(one))
	p.failoverTime(intro.OfProduct(one).Failover)
	p.example("systems: {NAME: %s}", productExample(one))
	var settings, differences []table.Row
	for _, s := range one.Settings {
		settings = append(settings, table.Row{"  " + s.Name, s.Meaning()})
	}
	p.titledTable("Settings:", settings)
	for _, d := range one.Differences {
		differences = append(differences, table.Row{fmt.Sprint("  ", len(differences)+1), differenceText(d)})
	}
	title := "Differences from the real product:"
	if p.markdownLevel > 0 && one.Kind.Kind == "primary" {
		title = "Differences from the real product. Among the model's keys, `elect` makes the primary hold a lock in a simulated " +
			"coordination service, and `hear` says whose consent a standby needs to become the primary:"
	}
	p.titledTable(title, differences)
	var others []table.Row
	for _, a := range one.Architectures {
		others = append(others, table.Row{"  " + a.Title, a.Condition()})
	}
	p.titledTable("These architectures are not modelled. If your settings select one, all verdicts are undecided. Each is listed with the settings that select it:", others)
	if keys, _ := product.Sections(one.Text, "keys", "cases"); keys != "" {
		p.Line("")
		p.Paragraphs("The product sets these keys of the kind " + one.Kind.Kind + ". Each entry under `cases` applies if its condition (`when`) holds. Later entries override earlier ones, and the keys in your scenario override them all:")
		p.indented(keys)
	}
}

// settings returns the meanings of name as a setting, one for each product that has it. This
// includes settings that only select an architecture that nines does not model.
func (c Catalog) settings(name string) (all []key) {
	for _, one := range product.All(c.Registry) {
		if s := one.Named(name); s != nil {
			all = append(all, key{as: "The setting ", meaning: s.Meaning(), places: []string{"settings." + s.Name + " of " + one.Name}})
		} else if i := slices.IndexFunc(one.Architectures, func(a product.Architecture) bool { return a.Has(name) }); i >= 0 {
			a := one.Architectures[i]
			meaning := "it can select " + a.Title + ", which is not modelled; all verdicts are undecided if " + a.Condition()
			all = append(all, key{as: "The setting ", meaning: meaning, places: []string{"settings." + name + " of " + one.Name}})
		}
	}
	return all
}
