package caveat

import (
	"regexp"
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

var placeholder = regexp.MustCompile(`\{[^{}]+\}`)

// fill replaces the placeholders of a template:
//
//	{parts}      a, b and c; for key paths and measures
//	{names}      "a", "b" and "c"; for names that the user chose
//	{few}        like {parts}, but at most fewNames of them
//	{few-names}  like {names}, but at most fewNames of them
//	{rules}      the parts with semicolons, because an expectation may contain commas
//	{is|are}     the form that agrees with the number of parts
//	{1}          the first value
func (c Caveat) fill(template string) string {
	return placeholder.ReplaceAllStringFunc(template, func(braced string) string {
		name := braced[1 : len(braced)-1]
		if one, several, agrees := strings.Cut(name, "|"); agrees {
			return words.Agree(len(c.Parts), one, several)
		}
		switch n, _ := strconv.Atoi(name); {
		case name == "parts":
			return longList(c.Parts)
		case name == "names":
			return longList(words.Quoted(c.Parts))
		case name == "few-names":
			return words.Some(words.Quoted(c.Parts), fewNames)
		case name == "few":
			return words.Some(c.Parts, fewNames)
		case name == "rules":
			return strings.Join(c.Parts, "; ")
		case n >= 1 && n <= len(c.Values):
			return c.Values[n-1]
		}
		return braced // a stored caveat may lack a value
	})
}

// longList joins up to manyNames names, and counts the rest.
func longList(names []string) string {
	if len(names) > manyNames {
		return words.Some(names, manyNames)
	}
	return words.List(names, "and")
}

// wording returns the stored sentences if there are any, and otherwise fills in the catalog's templates.
func (c Caveat) wording() wording {
	if c.stored.Text != "" {
		return c.stored
	}
	e := c.Code.entry()
	text := c.fill(e.text)
	if e.warning != "" {
		if text = "Warning: " + c.fill(e.warning); !strings.HasSuffix(text, "?") && !strings.HasSuffix(text, ".") {
			text += "."
		}
	}
	return wording{text, c.fill(e.remedy)}
}

// Statement returns the text without the remedy, preceded by the variants concerned unless all are.
func (c Caveat) Statement() string { return strings.Join(c.statement(), " ") }

// statement returns the pieces of Statement, which are translated separately.
func (c Caveat) statement() []string {
	if c.Where == nil {
		return []string{c.wording().Text}
	}
	return []string{Scope(c.Where, fewNames), c.wording().Text}
}

// Scope introduces a sentence that applies only to some variants or configurations: `For "a" and "b":`.
// It lists up to most of them, and counts the rest.
func Scope(names []string, most int) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = QuoteConfiguration(name)
	}
	if len(quoted) > most {
		return "For " + words.Some(quoted, most) + ":"
	}
	return "For " + words.List(quoted, "and") + ":"
}

// QuoteConfiguration quotes the name of a variant or configuration. The axis value in the names that
// sweep --year stores stays outside the quotes: `"three" at 30 days`.
func QuoteConfiguration(name string) string {
	if configuration, value, ok := strings.Cut(name, " at "); ok {
		return strconv.Quote(configuration) + " at " + value
	}
	return strconv.Quote(name)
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

// Sentences returns the pieces of a paragraph, to be translated one by one. A remedy that several
// caveats share follows the last of them.
func (l List) Sentences() (sentences []string) {
	for i, c := range l {
		sentences = append(sentences, c.statement()...)
		remedy := c.wording().Remedy
		if remedy != "" && !slices.ContainsFunc(l[i+1:], func(later Caveat) bool { return later.wording().Remedy == remedy }) {
			sentences = append(sentences, remedy)
		}
	}
	return sentences
}

// Language is a language of nines, or the report.Language of another program.
type Language interface {
	Text(english string) string
}

// In returns the caveats as a translated paragraph. Each sentence is translated separately, so a missing
// translation affects only that sentence.
func (l List) In(lang Language) string {
	return Paragraph(lang.Text, l.Sentences()...)
}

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
			messages = append(messages, c.fill(template))
		}
	}
	return messages
}
