package language

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// pattern is an entry with places for what varies.
type pattern struct {
	entry
	words  []string // before, between and after the places
	places []string // "{name2}"
	length int      // of the words together
}

var placeholder = regexp.MustCompile(`\{[a-z]+\d?\}`)

// newPattern reads an entry in one pass, because a browser reads the catalog before it shows anything.
func newPattern(e entry) pattern {
	p, rest := pattern{entry: e, length: len(e.english)}, e.english
	for strings.Contains(rest, "{") {
		at := placeholder.FindStringIndex(rest)
		if at == nil {
			break
		}
		p.words, p.places = append(p.words, rest[:at[0]]), append(p.places, rest[at[0]:at[1]])
		p.length -= at[1] - at[0]
		rest = rest[at[1]:]
	}
	p.words = append(p.words, rest)
	return p
}

// sortOf returns what a place takes: one of sorts, or the entries of a section.
func sortOf(place string) string { return strings.Trim(place, "{}0123456789") }

const (
	number = `[-+−<>≤≥]?(?:\d+(?:[,.]\d+)*(?:e[-+]?\d+)?(?: ?(?:%|[nµum]?s|min|[mhdy]|[kMGT]?i?B(?:/s)?|/s))?)+`
	bare   = `[\pL\pN_](?:[\pL\pN_.+=/%#-]*[\pL\pN_%])?`
	quoted = `"[^"]+"`
	name   = `(?:` + bare + `|` + quoted + `)`
)

// sorts say what a place takes as it is.
var sorts = map[string]*regexp.Regexp{
	"number": regexp.MustCompile(`^` + number + `$`),
	"name":   regexp.MustCompile(`^` + name + `$`),
	"names":  regexp.MustCompile(`^` + name + `(?:, ` + name + `)*(?: and ` + name + `)?$`),
	"code":   regexp.MustCompile(`^(?:not )?[\w-]+\([^()]*\)(?: [<>=]+ ` + number + `(?: ± ` + number + `)?)?$`),
	"any":    regexp.MustCompile(``),
}

// listPart finds what differs between an English and a Chinese list of names.
var listPart = regexp.MustCompile(quoted + `|, | and `)

// chineseListPart translates a match of listPart. A name in Latin letters stands out in a Chinese
// sentence without quotation marks, so only a Chinese name keeps them.
func chineseListPart(part string) string {
	switch part {
	case ", ":
		return "、"
	case " and ":
		return " 和 "
	}
	name := strings.Trim(part, `"`)
	if strings.ContainsFunc(name, isWide) {
		return "“" + name + "”"
	}
	return name
}

// Anybody can write a text that fits patterns in very many ways. It stays English if it
// takes more steps than this, or has more bytes.
const (
	stepsMax  = 20_000
	lengthMax = 1000
)

// search translates one paragraph.
type search struct {
	*catalog
	known map[phrase]string // parts that have been tried; empty: in vain
	steps int
}

// sentences translates a text, or its first sentences and then the rest.
func (s *search) sentences(english string) (string, bool) {
	if whole, ok := s.sentence(english); ok || len(english) > lengthMax {
		return whole, ok
	}
	for end := range len(english) - 1 {
		if english[end:end+2] != ". " {
			continue
		}
		if first, ok := s.sentence(english[:end+1]); ok {
			rest, ok := s.sentences(english[end+2:])
			return first + rest, ok
		}
	}
	return "", false
}

// sentence translates a text whose first letter may be a capital because it is the first.
// A single word with a capital is the user's: the title Backup does not mean the role.
func (s *search) sentence(english string) (string, bool) {
	if said, ok := s.phrase(phrase{wholeTexts, english}); ok || !strings.Contains(english, " ") {
		return said, ok
	}
	first, size := utf8.DecodeRuneInString(english)
	return s.phrase(phrase{wholeTexts, string(unicode.ToLower(first)) + english[size:]})
}

// phrase translates a sentence or a part of one.
func (s *search) phrase(p phrase) (string, bool) {
	if said, ok := s.exact[p]; ok || len(p.english) > lengthMax {
		return said, ok
	}
	said, tried := s.known[p]
	if !tried {
		s.known[p] = "" // a pattern may lead back here
		said = s.fitted(p)
		s.known[p] = said
	}
	return said, said != ""
}

// fitted translates by the first pattern that fits.
func (s *search) fitted(text phrase) string {
	for _, p := range s.patterns[text.section] {
		rest, ok := strings.CutPrefix(text.english, p.words[0])
		if !ok || !strings.HasSuffix(rest, p.words[len(p.places)]) {
			continue
		}
		if values, ok := s.fill(p, 0, rest); ok {
			return tightened(strings.NewReplacer(values...).Replace(p.translation))
		}
	}
	return ""
}

// fill fits a text to a pattern from one of its places on. It returns each place with
// what stands there.
func (s *search) fill(p *pattern, place int, rest string) (values []string, ok bool) {
	if place == len(p.places) {
		return nil, rest == ""
	}
	after, end := p.words[place+1], 1
	if place == len(p.places)-1 {
		end = max(end, len(rest)-len(after))
	}
	for ; end <= len(rest) && s.steps < stepsMax; end++ {
		skipped := strings.Index(rest[end:], after)
		if skipped < 0 {
			break
		}
		end += skipped
		s.steps++
		value, ok := s.value(p.places[place], rest[:end])
		if !ok {
			continue
		}
		if values, ok = s.fill(p, place+1, rest[end+len(after):]); ok {
			return append(values, p.places[place], value), true
		}
	}
	return nil, false
}

// value returns what a place makes of a part of the English.
func (s *search) value(place, english string) (string, bool) {
	switch sort := sortOf(place); {
	case sorts[sort] == nil:
		return s.phrase(phrase{sort, english})
	case !sorts[sort].MatchString(english):
		return "", false
	case sort == "name" || sort == "names":
		return listPart.ReplaceAllStringFunc(english, chineseListPart), true
	}
	return english, true
}

// tightened drops blanks between Chinese characters. A pattern has blanks around a place,
// because what stands there may begin or end with a Latin letter or a digit.
func tightened(text string) string {
	var b strings.Builder
	for i, r := range text {
		before, _ := utf8.DecodeLastRuneInString(text[:i])
		after, _ := utf8.DecodeRuneInString(text[min(i+1, len(text)):])
		if r != ' ' || !abut(before, after) {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// abut tells whether two characters stand side by side without a blank.
func abut(before, after rune) bool {
	return isWide(before) && isWide(after) || isStop(before) || isStop(after)
}

func isWide(r rune) bool { return unicode.Is(unicode.Han, r) || isStop(r) }

// isStop tells the punctuation that has space of its own.
func isStop(r rune) bool { return strings.ContainsRune("，。、：；？！（）", r) }
