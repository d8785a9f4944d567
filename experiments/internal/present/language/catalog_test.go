package language

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// braces returns the quotations and places of a text, sorted. Of a caveat's, it omits the sections of
// values, and the words that agree with a number, for which Chinese has one form.
func braces(section, text string) []string {
	all := slices.Concat(numberedPlaceholder.FindAllString(text, -1), placeholder.FindAllString(text, -1))
	if section == caveats {
		all = caveatPlaceholder.FindAllString(caveatPlaceholder.ReplaceAllString(text, "{$1}"), -1)
		all = slices.DeleteFunc(all, func(place string) bool { return strings.Contains(place, "|") })
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// An English text has one translation, each place can be filled, and each section is reached.
func TestCatalog(t *testing.T) {
	all, err := readFolder(files, "zh")
	if err != nil {
		t.Fatal(err)
	}
	seen, sections, reached := map[phrase]string{}, map[string]bool{}, map[string]bool{wholeTexts: true}
	narrow := regexp.MustCompile(`\p{Han}[,;:?!]|\p{Han}\.$`)
	for _, section := range strings.Fields("sort request hop what end box arrow quantity format alias brief resource check caveat left-out history") { // pages ask for them by Part and Format
		reached[section] = true
	}
	for _, e := range all {
		if other, ok := seen[e.phrase]; ok && other != e.translation {
			t.Errorf("%s: %q is both %q and %q", e.file, e.english, other, e.translation)
		}
		if !slices.Equal(braces(e.section, e.english), braces(e.section, e.translation)) {
			t.Errorf("%s: want a translation with the braces of %q", e.file, e.english)
		}
		if narrow.MatchString(e.translation) {
			t.Errorf("%s: %q needs full-width punctuation", e.file, e.translation)
		}
		for _, term := range []string{"变体", "摘要", "读者", "沉默"} {
			if strings.Contains(e.translation, term) {
				t.Errorf("%s: %q has %s; see glossary.txt", e.file, e.translation, term)
			}
		}
		seen[e.phrase], sections[e.section] = e.translation, true
	}
	for _, e := range all {
		places := newPattern(e).placeholders
		if e.section == caveats {
			for _, found := range caveatPlaceholder.FindAllStringSubmatch(e.translation, -1) {
				if section := found[2]; section != "" {
					places = append(places, "{"+section+"}")
				}
			}
		} else if len(places) != len(placeholder.FindAllString(e.translation, -1)) {
			t.Errorf("%s: %q has a place twice", e.file, e.english)
		}
		for _, place := range places {
			if reached[placeholderType(place)] = true; verbatimTypes[placeholderType(place)] == nil && !sections[placeholderType(place)] {
				t.Errorf("%s: nothing fills %s in %q", e.file, place, e.english)
			}
		}
	}
	for _, e := range all {
		if !reached[e.section] {
			t.Errorf("%s: no pattern leads to %q in [%s]", e.file, e.english, e.section)
		}
	}
}

// A section that is open at the end of one file must not go on in the next.
func TestSourceHasTheEntriesOfTheFiles(t *testing.T) {
	joined, err := read("source", Source())
	same := func(a, b entry) bool { return a.phrase == b.phrase && a.translation == b.translation }
	if err != nil || len(joined) == 0 || !slices.EqualFunc(joined, entries(), same) {
		t.Errorf("%d entries, want those %d of the files; error %v", len(joined), len(entries()), err)
	}
}

func TestWrongCatalog(t *testing.T) {
	for text, want := range map[string]string{
		"< one\n\n< two\n> 二\n": "x:1: want a translation",
		"> 一\n":                 "x:1: want English",
	} {
		if _, err := read("x", text); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}

// A text from a link may be made to fit patterns in very many ways.
func TestSearchIsBounded(t *testing.T) {
	for _, text := range []string{strings.Repeat("a: ", 300) + "b", strings.Repeat("time during a, ", 60) + ".", strings.Repeat("from 1 run; ", 100_000)} {
		s := search{catalog: chinese(), known: make(map[phrase]string)}
		if said, ok := s.sentences(text); ok || s.steps > stepsMax {
			t.Errorf("%.20q became %.20q in %d steps", text, said, s.steps)
		}
	}
}
