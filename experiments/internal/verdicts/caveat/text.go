package caveat

import (
	"slices"
	"strconv"
	"strings"

	"nines/sim/words"
)

// This file turns caveats into sentences. The catalog has an entry for each code, with templates for
// the text (or a warning) and the remedy. The Parts of a caveat are the systems, workloads or keys
// that it is about. Stored sentences are those read from a results folder.

// The most names that a sentence lists before it says "and N more". The JSON has all.
const (
	fewNames  = 3
	manyNames = 12
)

// fill translates a template, and replaces its placeholders:
//
//	{parts}      a, b and c; for key paths and measures
//	{names}      "a", "b" and "c"; for names that the user chose
//	{few}        like {parts}, but at most fewNames of them
//	{few-names}  like {names}, but at most fewNames of them
//	{rules}      the parts with semicolons, because an expectation may contain commas
//	{is|are}     the form that agrees with the number of parts
//	{1}          the first value
func (c Caveat) fill(g Grammar, template string) (text string, whole bool) {
	return g.Fill(template, func(name string) string {
		if one, several, agrees := strings.Cut(name, "|"); agrees {
			return words.Agree(len(c.Parts), one, several)
		}
		switch n, _ := strconv.Atoi(name); {
		case name == "parts":
			return list(g, c.Parts, manyNames)
		case name == "names":
			return list(g, g.Quoted(c.Parts), manyNames)
		case name == "few-names":
			return g.Some(g.Quoted(c.Parts), fewNames)
		case name == "few":
			return g.Some(c.Parts, fewNames)
		case name == "rules":
			return strings.Join(c.Parts, "; ")
		case n >= 1 && n <= len(c.Values):
			return c.Values[n-1]
		}
		return "{" + name + "}" // a stored caveat may lack a value
	})
}

// inEnglish fills a template as it is.
func (c Caveat) inEnglish(template string) string {
	text, _ := c.fill(english{}, template)
	return text
}

// say returns a sentence of the caveat's wording in a language. It translates the template and then fills
// it, if the language can. Otherwise, and if the sentence is one that a folder has stored in other words,
// the language gets the finished English.
func (c Caveat) say(lang Language, template, sentence string) string {
	if g := grammarOf(lang); g != nil && sentence == c.inEnglish(template) {
		if text, whole := c.fill(g, template); whole {
			return text
		}
	}
	return lang.Text(sentence)
}

// list joins up to most names, and counts the rest.
func list(g Grammar, names []string, most int) string {
	if len(names) > most {
		return g.Some(names, most)
	}
	return g.List(names)
}

// wording returns the stored sentences if there are any, and otherwise fills in the catalog's templates.
func (c Caveat) wording() wording {
	if c.stored.Text != "" {
		return c.stored
	}
	e := c.Code.entry()
	text := c.inEnglish(e.text)
	if e.warning != "" {
		text = "Warning: " + c.inEnglish(e.warning)
		if !strings.HasSuffix(text, "?") && !strings.HasSuffix(text, ".") {
			text += "."
		}
	}
	return wording{text, c.inEnglish(e.remedy)}
}

// Statement returns the text without the remedy, preceded by the variants concerned unless all are.
func (c Caveat) Statement() string {
	return Paragraph(english{}.Text, c.statement(english{}, fewNames)...)
}

// CaptionIn is Statement in a language, for the few lines below a figure. If the configurations concerned are too
// many to list, it names only the first, which leaves room for the method of the intervals.
func (c Caveat) CaptionIn(lang Language) string {
	most := fewNames
	if len(c.Where) > fewNames {
		most = 1
	}
	return Paragraph(english{}.Text, c.statement(lang, most)...)
}

// statement returns the pieces of Statement, which are translated separately. It lists up to most configurations.
func (c Caveat) statement(lang Language, most int) []string {
	text := c.say(lang, c.Code.entry().text, c.wording().Text)
	switch g := grammarOf(lang); {
	case c.Where == nil:
		return []string{text}
	case g != nil:
		return []string{scope(g, c.Where, most), text}
	}
	return []string{lang.Text(Scope(c.Where, most)), text}
}

// Scope introduces a sentence that applies only to some variants or configurations: `For "a" and "b":`.
// It lists up to most of them, and counts the rest.
func Scope(names []string, most int) string { return scope(english{}, names, most) }

func scope(g Grammar, names []string, most int) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = quoteConfiguration(g, name)
	}
	return format(g, "For {1}:", list(g, quoted, most))
}

// QuoteConfiguration quotes the name of a variant or configuration. The axis value in the names that
// sweep --year stores stays outside the quotes: `"three" at 30 days`.
func QuoteConfiguration(name string) string { return quoteConfiguration(english{}, name) }

func quoteConfiguration(g Grammar, name string) string {
	configuration, value, hasValue := strings.Cut(name, " at ")
	quoted := g.Quoted([]string{configuration})[0]
	if hasValue {
		return format(g, "{1} at {2}", quoted, value)
	}
	return quoted
}

// format fills a template that every Grammar has.
func format(g Grammar, template string, values ...string) string {
	text, _ := Caveat{Values: values}.fill(g, template)
	return text
}

// String returns the statement and the remedy.
func (c Caveat) String() string { return List{c}.After("") }

// Strings returns a text for each caveat.
func (l List) Strings() (texts []string) {
	for _, c := range l {
		texts = append(texts, c.String())
	}
	return texts
}

// Sentences returns the pieces of a paragraph. A remedy that several caveats share follows the last of them.
func (l List) Sentences() []string { return l.sentences(english{}) }

func (l List) sentences(lang Language) (sentences []string) {
	for i, c := range l {
		if l.isBrief(i) {
			continue
		}
		sentences = append(sentences, c.statement(lang, fewNames)...)
		if l.isBrief(i + 1) {
			sentences = append(sentences, l[i+1].briefly(lang))
		}
		remedy := c.wording().Remedy
		if remedy != "" && !slices.ContainsFunc(l[i+1:], func(later Caveat) bool { return later.wording().Remedy == remedy }) {
			sentences = append(sentences, c.say(lang, c.Code.entry().remedy, remedy))
		}
	}
	return sentences
}

// isBrief tells whether a caveat is a premise that follows another of the same scope. It gets one
// sentence, so that the paragraph stays short.
func (l List) isBrief(i int) bool {
	if i == 0 || i == len(l) {
		return false
	}
	followsPremise := l[i-1:i].Premises() != nil && l[i-1].Code != l[i].Code
	return followsPremise && l[i].Code.entry().brief != "" && slices.Equal(l[i].Where, l[i-1].Where)
}

func (c Caveat) briefly(lang Language) string {
	template := c.Code.entry().brief
	return c.say(lang, template, c.inEnglish(template))
}

// In returns the caveats as a translated paragraph. Each sentence is translated separately, so a missing
// translation affects only that sentence.
func (l List) In(lang Language) string { return Paragraph(english{}.Text, l.sentences(lang)...) }

// EachIn is Strings in another language.
func (l List) EachIn(lang Language) (texts []string) {
	for _, c := range l {
		texts = append(texts, List{c}.In(lang))
	}
	return texts
}

// Paragraph translates sentences one by one, and joins them.
func Paragraph(translate func(english string) string, sentences ...string) (text string) {
	for _, sentence := range sentences {
		endsFullWidth := strings.HasSuffix(text, "。") || strings.HasSuffix(text, "：")
		if text != "" && sentence != "" && !endsFullWidth {
			text += " "
		}
		text += translate(sentence)
	}
	return text
}

// After returns a paragraph that has an answer, and then the caveats.
func (l List) After(answer string) string {
	return strings.TrimSpace(answer + " " + strings.Join(l.Sentences(), " "))
}

// Warnings returns the caveats about the scenario itself, in the form of messages on standard error.
func (l List) Warnings() (messages []string) {
	for _, c := range l {
		if template := c.Code.entry().warning; template != "" {
			messages = append(messages, c.inEnglish(template))
		}
	}
	return messages
}
