package language

import (
	"fmt"
	"regexp"
	"strings"

	"nines/experiments/internal/verdicts/caveat"
)

// caveats is the catalog section with the templates of package caveat. Its entries are never patterns.
const caveats = "caveat"

// CaveatGrammar returns what makes caveats from their templates. English needs none.
func (l Language) CaveatGrammar() caveat.Grammar {
	if l != Chinese {
		return nil
	}
	return chineseGrammar{}
}

type chineseGrammar struct{}

// caveatPlaceholder matches {names}, or {1:unfinished} for a value that is English: the section after
// the colon translates it.
var caveatPlaceholder = regexp.MustCompile(`\{([^{}:]+)(?::([a-z]+))?\}`)

// Fill fails if a value has no translation, so that a sentence never mixes languages.
func (g chineseGrammar) Fill(template string, value func(name string) string) (text string, whole bool) {
	text, whole = chinese().exact[phrase{caveats, template}]
	text = caveatPlaceholder.ReplaceAllStringFunc(text, func(place string) string {
		found := caveatPlaceholder.FindStringSubmatch(place)
		said, ok := g.value(found[2], value(found[1]))
		whole = whole && ok
		return said
	})
	return dropChineseSpaces(text), whole
}

// value translates a value with a section of the catalog, if one is named.
func (chineseGrammar) value(section, english string) (string, bool) {
	switch {
	case section == "" || english == "":
		return english, true
	case section == wholeTexts:
		return Chinese.Lookup(english)
	case section == "name":
		return chineseName(english), true
	}
	return chinese().part(section, english)
}

func (chineseGrammar) Quoted(names []string) (quoted []string) {
	for _, name := range names {
		quoted = append(quoted, chineseName(name))
	}
	return quoted
}

func (chineseGrammar) List(names []string) string {
	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:last], "、") + " 和 " + names[last]
}

func (chineseGrammar) Some(names []string, most int) string {
	if more := len(names) - most; more > 0 {
		return fmt.Sprintf("%s 及另外 %d 个", strings.Join(names[:most], "、"), more)
	}
	return strings.Join(names, "、")
}
