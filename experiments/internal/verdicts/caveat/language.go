package caveat

import (
	"regexp"

	"nines/sim/words"
)

// Language is a language of nines, or the report.Language of another program.
type Language interface {
	Text(english string) string
}

// Grammar makes the sentences of one language from the catalog's templates.
type Grammar interface {
	// Fill translates a template, and replaces each placeholder by the value of its name. It reports
	// whether it could translate all of that.
	Fill(template string, value func(name string) string) (text string, whole bool)

	// These are the functions of package words, in the language.
	Quoted(names []string) []string
	List(names []string) string
	Some(names []string, most int) string
}

// grammarOf returns nil for a language that takes finished English, as those of other programs do.
func grammarOf(lang Language) Grammar {
	if builtin, ok := lang.(interface{ CaveatGrammar() Grammar }); ok {
		return builtin.CaveatGrammar()
	}
	return nil
}

// english is the Language and the Grammar of the catalog itself.
type english struct{}

var placeholder = regexp.MustCompile(`\{[^{}]+\}`)

func (english) Fill(template string, value func(name string) string) (string, bool) {
	return placeholder.ReplaceAllStringFunc(template, func(braced string) string { return value(braced[1 : len(braced)-1]) }), true
}

func (english) Text(text string) string              { return text }
func (english) Quoted(names []string) []string       { return words.Quoted(names) }
func (english) List(names []string) string           { return words.List(names, "and") }
func (english) Some(names []string, most int) string { return words.Some(names, most) }
