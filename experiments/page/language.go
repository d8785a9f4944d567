package page

import (
	"html/template"

	"nines/experiments/report"
)

// speaks returns the language of the page.
func (p *Page) speaks() report.Language {
	if p.language == nil {
		return report.English{}
	}
	return p.language
}

// say translates words of the markup. Unlike a template, it leaves a plus sign as it is.
func (p *Page) say(english string) template.HTML {
	return template.HTML(template.HTMLEscapeString(p.speaks().Text(english)))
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
	for i := range p.Numbers {
		texts = append(texts, &p.Numbers[i].Value)
	}
	for i := range p.Expectations {
		texts = append(texts, &p.Expectations[i].Found, &p.Expectations[i].Why)
	}
	for i := range p.Theory {
		texts = append(texts, &p.Theory[i].Verdict)
	}
	if p.Architecture != nil {
		texts = append(texts, &p.Architecture.Title)
	}
	if p.Diagram != nil {
		texts = append(texts, &p.Diagram.Title, &p.Diagram.Alt)
	}
	for _, text := range texts {
		*text = p.speaks().Text(*text)
	}
}
