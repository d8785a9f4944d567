package present

import (
	"slices"
	"strings"

	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/search"
	"nines/experiments/internal/vocabulary/intro"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// These limits keep search results on one screen, at two lines per entry.
const (
	matchesMax     = 8
	relatedMax     = 4 // fewer, because they follow an explanation
	summaryColumns = 90
)

// Search runs a full-text search over all subjects, scenario keys and product settings.
func (c Catalog) Search(query string) search.Result { return search.New(c.searchable()).Find(query) }

// searchable returns the entries of the search index.
func (c Catalog) searchable() (all []search.Entry) {
	for _, s := range c.Subjects() {
		var terms []string
		if s.Kind == "product" {
			terms = product.Open(c.Registry, s.Name).OtherNames().Terms
			s.Sentence += ". " + product.Find(c.Registry, s.Name).About
		}
		all = append(all, search.Entry{Name: s.Name, Kind: s.Kind, Summary: s.Sentence, Text: c.prose(s), Terms: terms})
	}
	seen := make(map[[2]string]bool) // by name and text: keys such as retry occur in many places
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

// prose returns the text under which a subject is indexed. It omits the keys of a kind and the
// glossary (the topic "words"), because each key and word has an entry of its own.
func (c Catalog) prose(s Subject) (prose string) {
	switch {
	case s.Kind == "scenario":
		file := c.lessonYAML(s.Name)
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
		const headingLevel = 1
		prose = s.Markdown(headingLevel)
	}
	return prose
}

// Matches prints the best results of a search. r must not be empty.
func (p *Page) Matches(r search.Result) {
	if r.Partial {
		p.Heading(r.Query + ": no text has all these words; for some of them, see")
	} else {
		p.Heading(r.Query + ": see")
	}
	p.Line("")
	p.entries(r.Entries, matchesMax)
	p.Line("")
	p.Line("for details: %s", p.program.Command("explain", r.Entries[0].Name))
}

// Related prints a "see also" list: the search results other than the name that was just explained.
func (p *Page) Related(r search.Result) {
	if others := slices.DeleteFunc(slices.Clone(r.Entries), func(e search.Entry) bool { return e.Name == r.Query }); len(others) > 0 {
		p.Line("")
		p.Heading("see also")
		p.entries(others, relatedMax)
	}
}

func (p *Page) entries(all []search.Entry, most int) {
	var rows []table.Row
	for _, e := range all[:min(len(all), most)] {
		rows = append(rows, table.Row{"  " + e.Name, e.Kind, shortened(p.Language.Text(e.Summary), summaryColumns)})
	}
	p.Table(nil, rows)
}

// shortened truncates a text at a word boundary, so that it fits in columns with a trailing "...".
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
