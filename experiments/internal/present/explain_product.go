package present

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/product"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// A screen has 80 columns and 24 lines. The heading takes two, and the prompt one.
const screenColumns, screenLines = 80, 21

func (c Catalog) products() (all []Subject) {
	for _, one := range product.All(c.Registry) {
		all = append(all, Subject{"product", "", one.Name, standsFor(one), func(p *Page) {
			if p.Verbose || p.markdown > 0 {
				p.wholeProduct(one)
			} else {
				p.productScreen(one)
			}
		}})
	}
	return all
}

func standsFor(one *product.Product) string {
	return strings.TrimSpace(one.Title+" "+one.Version) + ", on the kind " + one.Kind.Kind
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
		p.Line("")
		p.Paragraphs("For the defaults and settings of a real product, write kind: " + words.List(names, "or") + ".")
	}
}

// productScreen tells as much of a product as fits on a screen. It first leaves out the empty
// lines, then the last differences, which are the least harmful, and then the ends of long texts.
func (p *Page) productScreen(one *product.Product) {
	wide := &Page{Style: p.Style, program: p.program, Language: p.Language}
	wide.Style.Width = max(p.Style.Width, screenColumns)
	gap, differences, columns := "\n\n", len(one.Differences), 8*screenColumns
	for columns > screenColumns && strings.Count(strings.Join(wide.productParts(one, differences, columns), gap), "\n") >= screenLines {
		switch {
		case gap != "\n":
			gap = "\n"
		case differences > 2:
			differences--
		default:
			columns -= screenColumns / 2
		}
	}
	p.Verbatim(strings.Join(p.productParts(one, differences, columns), gap))
}

// productParts returns the parts of that screen, with so many differences, and no text longer than columns.
func (p *Page) productParts(one *product.Product, differences, columns int) []string {
	hanging := func(text string) string {
		return strings.ReplaceAll(p.Wrap(shortened(text, columns), p.Style.Width-2), "\n", "\n  ")
	}
	parts := []string{hanging(standsFor(one) + ". " + one.About), hanging("Example: " + productExample(one))}
	var settings []string
	for _, s := range one.Settings {
		settings = append(settings, strings.TrimSuffix(s.Name+"="+defaultOf(s), "="))
	}
	if len(settings) > 0 {
		parts = append(parts, hanging("Settings: "+strings.Join(settings, ", ")))
	}
	parts = append(parts, hanging("Measured: "+cmp.Or(one.Measured, "No.")))
	list := "Differences:"
	if differences < len(one.Differences) {
		list = fmt.Sprintf("Differences (the first %d of %d):", differences, len(one.Differences))
	}
	for _, d := range one.Differences[:differences] {
		list += "\n" + hanging("- "+d.Text)
	}
	if differences > 0 {
		parts = append(parts, list)
	}
	return append(parts, hanging(p.program.Command("explain", one.Name, "-v")+" tells all, with the meanings and sources"))
}

func productExample(one *product.Product) string { return cmp.Or(one.Example, "{kind: "+one.Name+"}") }

// defaultOf returns the default of a setting with its unit.
func defaultOf(s product.Setting) string {
	if n, err := strconv.ParseFloat(s.Default, 64); err == nil && n > 0 {
		return s.Default + s.Unit
	}
	return s.Default
}

// wholeProduct tells all that the file of a product has.
func (p *Page) wholeProduct(one *product.Product) {
	p.Paragraphs(standsFor(one) + ". " + one.About + "\n\nMeasured: " + cmp.Or(one.Measured, "No."))
	p.example("systems: {NAME: %s}", productExample(one))
	var settings, differences []table.Row
	for _, s := range one.Settings {
		settings = append(settings, table.Row{"  " + s.Name, s.Meaning()})
	}
	p.titled("Settings:", settings)
	for _, d := range one.Differences {
		differences = append(differences, table.Row{fmt.Sprint("  ", len(differences)+1), differenceText(d)})
	}
	p.titled("Differences:", differences)
	var others []table.Row
	for _, a := range one.Architectures {
		others = append(others, table.Row{"  " + a.Title, a.Condition()})
	}
	p.titled("Nothing is judged if settings select one of these:", others)
	if keys := sections(one.Text, "keys", "cases"); keys != "" {
		p.Line("")
		p.Paragraphs("It gives these keys to the kind " + one.Kind.Kind + ". Later cases win, and your own keys win over all:")
		p.indented(keys)
	}
}

// sections returns some parts of a YAML file with their comments.
func sections(yaml string, keys ...string) (text string) {
	wanted := false
	for line := range strings.Lines(yaml) {
		if key, _, ok := strings.Cut(line, ":"); ok && !strings.ContainsAny(line[:1], " #-") {
			wanted = slices.Contains(keys, key)
		}
		if wanted {
			text += line
		}
	}
	return text
}

// settings returns what a word means as a setting of products.
func (c Catalog) settings(name string) (all []key) {
	for _, one := range product.All(c.Registry) {
		if s := one.Named(name); s != nil {
			all = append(all, key{as: "The setting ", meaning: s.Meaning(), places: []string{"settings." + s.Name + " of " + one.Name}})
		} else if i := slices.IndexFunc(one.Architectures, func(a product.Architecture) bool { return a.Has(name) }); i >= 0 {
			a := one.Architectures[i]
			meaning := "it can select " + a.Title + ", which is not modelled; nothing is judged if " + a.Condition()
			all = append(all, key{as: "The setting ", meaning: meaning, places: []string{"settings." + name + " of " + one.Name}})
		}
	}
	return all
}
