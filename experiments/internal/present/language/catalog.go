package language

import (
	"embed"
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

//go:embed zh
var files embed.FS

// Source returns the Chinese catalog as one text, for a program that lacks it: see Supply.
func Source() string {
	var text strings.Builder
	names, _ := fs.Glob(files, "zh/*.txt") // the pattern is valid
	for _, name := range names {
		file, _ := files.ReadFile(name) // it is embedded
		fmt.Fprintf(&text, "[%s]\n%s\n", wholeTexts, file)
	}
	return text.String()
}

// parse reads what Source returns.
func parse(source string) (*catalog, error) {
	entries, err := read("the Chinese catalog", source)
	if err != nil {
		return nil, err
	}
	return newCatalog(entries), nil
}

// phrase is the key of a catalog entry. The same English may have a different translation in each
// section.
type phrase struct{ section, english string }

// wholeTexts is the default section, in which each file begins. It holds complete sentences and
// labels.
const wholeTexts = "text"

// entry is a text and its translation.
type entry struct {
	phrase
	file, translation string
}

// read parses one catalog file; the package comment describes the format. An entry is one or more "< "
// lines followed by one or more "> " lines.
func read(name, text string) (all []entry, err error) {
	var english, translation []string
	section := wholeTexts
	// The extra empty line ends the last entry.
	lines := append(strings.Split(strings.ReplaceAll(text, "\r", ""), "\n"), "")
	for i, line := range lines {
		isEnglish, isTranslation := strings.HasPrefix(line, "< "), strings.HasPrefix(line, "> ")
		continuesEntry := isTranslation || isEnglish && translation == nil
		if english != nil && !continuesEntry {
			e := entry{phrase{section, singleSpaced(strings.Join(english, " "))}, name, strings.Join(translation, "\n")}
			if translation == nil {
				return nil, fmt.Errorf("%s:%d: want a translation of %q", name, i, e.english)
			}
			all = append(all, e)
			english, translation = nil, nil
		}
		switch {
		case isEnglish:
			english = append(english, line[2:])
		case isTranslation && english != nil:
			translation = append(translation, line[2:])
		case strings.HasPrefix(line, "["):
			section = strings.Trim(line, "[]")
		case line != "" && line[0] != '#':
			return nil, fmt.Errorf("%s:%d: want English after <, then its translation after >", name, i+1)
		}
	}
	return all, nil
}

// catalog holds the translations into one language.
type catalog struct {
	exact    map[phrase]string     // the entries that are not patterns
	patterns map[string][]*pattern // by section; in the order in which they are tried
}

// newCatalog indexes entries. Patterns with more literal text come first, so that a specific pattern
// wins over a general one. Ties keep the order of the files.
func newCatalog(entries []entry) *catalog {
	c := &catalog{exact: make(map[phrase]string), patterns: make(map[string][]*pattern)}
	var patterns []*pattern
	for _, e := range entries {
		if p := newPattern(e); p.placeholders != nil {
			patterns = append(patterns, new(p))
		} else {
			c.exact[e.phrase] = e.translation
		}
	}
	slices.SortStableFunc(patterns, func(a, b *pattern) int { return b.literalBytes - a.literalBytes })
	for _, p := range patterns {
		c.patterns[p.section] = append(c.patterns[p.section], p)
	}
	return c
}

// translate translates a paragraph as a whole, or else sentence by sentence. It fails if any sentence
// has no translation, so a paragraph never mixes languages.
func (c *catalog) translate(english string) (string, bool) {
	s := search{catalog: c, known: make(map[phrase]string)}
	return s.sentences(singleSpaced(english))
}

// part translates a fragment with one section.
func (c *catalog) part(section, english string) (string, bool) {
	s := search{catalog: c, known: make(map[phrase]string)}
	return s.phrase(phrase{section, singleSpaced(english)})
}
