package page

import (
	"html"
	"html/template"
	"regexp"
	"strings"

	"nines/experiments/report"
	"nines/plots"
)

// pageLanguage returns the language of the page.
func (p *Page) pageLanguage() report.Language {
	if p.language == nil {
		return report.English{}
	}
	return p.language
}

// say translates words of the markup. Unlike a template, it leaves a plus sign as it is.
func (p *Page) say(english string) template.HTML {
	return template.HTML(template.HTMLEscapeString(p.pageLanguage().Text(english)))
}

// part translates words that mean what they do only as a part of some sort, such as a hop.
func (p *Page) part(sort, english string) string {
	if l, ok := p.language.(interface {
		Part(sort, english string) string
	}); ok {
		return l.Part(sort, english)
	}
	return p.pageLanguage().Text(english)
}

// parts translates texts of one sort in place.
func (p *Page) parts(sort string, texts ...*string) {
	for _, text := range texts {
		*text = p.part(sort, *text)
	}
}

// translate translates the texts of a page that From has made, as far as its language
// knows them. Names, numbers and commands stay.
func (p *Page) translate() {
	texts := []*string{&p.Title, &p.Lesson}
	for i := range p.Facts {
		texts = append(texts, &p.Facts[i].Name)
		if p.Facts[i].Name == "replications" {
			texts = append(texts, &p.Facts[i].Value)
		}
	}
	for i := range p.Commands {
		texts = append(texts, &p.Commands[i].For)
	}
	for i := range p.Story {
		texts = append(texts, &p.Story[i])
	}
	for i := range p.Warnings {
		texts = append(texts, &p.Warnings[i])
	}
	for i := range p.Numbers {
		n := &p.Numbers[i]
		p.parts("quantity", &n.Value, &n.Low, &n.High)
		p.parts("methods", &n.Method)
	}
	for i := range p.Expectations {
		texts = append(texts, &p.Expectations[i].Why)
		p.parts("quantity", &p.Expectations[i].Found)
	}
	for i := range p.Theory {
		t := &p.Theory[i]
		texts = append(texts, &t.Verdict, &t.Source)
		p.parts("quantity", &t.Simulated, &t.Expected)
	}
	if p.Architecture != nil {
		texts = append(texts, &p.Architecture.Title)
		p.translateBoxes(p.Architecture)
	}
	if p.designs != nil {
		for i := range p.designs.Drawn {
			p.translateBoxes(&p.designs.Drawn[i].Figure)
		}
	}
	if p.Diagram != nil {
		texts = append(texts, &p.Diagram.Title, &p.Diagram.Alt)
	}
	for _, text := range texts {
		*text = p.pageLanguage().Text(*text)
	}
}

// boxWords are the texts of an architecture that are more than a name.
var boxWords = regexp.MustCompile(`(class="(?:quiet|loss)">|<title>)([^<]*)`)

// translateBoxes translates an architecture after it has been laid out. That is possible
// because the translations are no wider than the English.
func (p *Page) translateBoxes(f *Figure) {
	for _, svg := range []*string{&f.SVG, &f.Narrow} {
		*svg = boxWords.ReplaceAllStringFunc(*svg, func(found string) string {
			tag, text, _ := strings.Cut(found, ">")
			return tag + ">" + html.EscapeString(p.part("box", html.UnescapeString(text)))
		})
	}
	lines := strings.Split(f.Alt, "\n")
	for i := range lines {
		p.parts("box", &lines[i])
	}
	f.Alt = strings.Join(lines, "\n")
}

// translateScene translates a space-time diagram. The kinds and fields of messages are names.
func (p *Page) translateScene(s *plots.Scene) {
	for i := range s.Messages {
		p.parts("arrow", &s.Messages[i].Note, &s.Messages[i].Cause)
	}
	for i := range s.Operations {
		p.parts("arrow", &s.Operations[i].Label, &s.Operations[i].Note, &s.Operations[i].Cause)
	}
}

// translateLanes translates names such as "story at A", which a script with several sites has.
func (p *Page) translateLanes(lanes []plots.Lane) {
	for i := range lanes {
		if lanes[i].Client {
			p.parts("group", &lanes[i].Name)
		}
	}
}
