package present

import (
	"slices"
	"strings"

	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/search"
	"nines/experiments/internal/scenarios/intro"
	"nines/experiments/internal/scenarios/product"
	"nines/experiments/param"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// Search looks for words in all that can be explained.
func (c Catalog) Search(query string) search.Result { return search.New(c.searchable()).Find(query) }

// searchable returns the subjects and the keys, each with its text.
func (c Catalog) searchable() (all []search.Entry) {
	for _, s := range c.Subjects() {
		if s.Kind == "product" {
			s.Sentence += ". " + product.Find(c.Registry, s.Name).About
		}
		all = append(all, search.Entry{Name: s.Name, Kind: s.Kind, Summary: s.Sentence, Text: c.prose(s)})
	}
	seen := make(map[[2]string]bool) // the policies of a call are in many places
	c.eachKey(func(place keyPlace, p param.Param, among []param.Param) {
		if id := [2]string{p.Name, p.Doc}; !seen[id] {
			seen[id] = true
			all = append(all, search.Entry{Name: p.Name, Kind: "key", Summary: place.String() + ": " + intro.Gist(p), Text: keyMeaning(p, among)})
		}
	})
	for _, one := range product.All(c.Registry) {
		for _, s := range one.Settings {
			all = append(all, search.Entry{Name: s.Name, Kind: "setting", Summary: "of " + one.Name + ": " + s.Doc, Text: s.Doc + " " + strings.Join(slices.Concat(s.Also, s.Values), " ")})
		}
	}
	return all
}

// prose returns the text of a subject, without the keys and words that are found by themselves.
func (c Catalog) prose(s Subject) (prose string) {
	switch {
	case s.Kind == "scenario":
		file := c.written(s.Name)
		for _, key := range []string{"title", "lesson"} {
			if n := file.Get(key); n != nil {
				prose += n.Text + "\n" + language.Chinese.Text(n.Text) + "\n"
			}
		}
	case s.Kind == "system":
		kind := c.Registry.System(s.Name)
		prose = kind.Doc
		for _, d := range kind.Differences {
			prose += "\n" + d.Product + " " + d.Text
		}
	case s.Kind == "product":
		prose = product.Find(c.Registry, s.Name).Text
	case s.Name != "words":
		prose = s.Markdown(1)
	}
	return prose
}

// Matches prints the best results of a search.
func (p *Page) Matches(r search.Result) {
	if r.Partial {
		p.Heading(r.Query + ": no text has all these words; for some of them, see")
	} else {
		p.Heading(r.Query + ": see")
	}
	p.Line("")
	p.entries(r.Entries, 8)
	p.Line("")
	p.Line("for details: %s", p.program.Command("explain", r.Entries[0].Name))
}

// Related prints what else a search has found for a name that has been explained.
func (p *Page) Related(r search.Result) {
	if others := slices.DeleteFunc(slices.Clone(r.Entries), func(e search.Entry) bool { return e.Name == r.Query }); len(others) > 0 {
		p.Line("")
		p.Heading("see also")
		p.entries(others, 4)
	}
}

func (p *Page) entries(all []search.Entry, most int) {
	var rows []table.Row
	for _, e := range all[:min(len(all), most)] {
		rows = append(rows, table.Row{"  " + e.Name, e.Kind, shortened(p.Language.Text(e.Summary), 90)})
	}
	p.Table(nil, rows)
}

// shortened leaves out the last words of a text until it has at most so many columns.
func shortened(words string, columns int) string {
	const more = "..."
	if text.StringWidth(words) <= columns {
		return words
	}
	words = text.Trim(words, columns-len(more))
	if i := strings.LastIndex(words, " "); i > 0 {
		words = words[:i]
	}
	return strings.TrimRight(words, ".,;:") + more
}
