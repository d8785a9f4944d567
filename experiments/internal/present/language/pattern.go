package language

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// pattern is a catalog entry whose English has placeholders, such as "reads key {number}".
type pattern struct {
	entry
	literals     []string // the text around the placeholders; always one more than placeholders
	placeholders []string // such as "{name2}"
	literalBytes int      // total length of literals: how specific the pattern is
}

var placeholder = regexp.MustCompile(`\{[a-z]+\d?\}`)

// newPattern splits an entry into literals and placeholders. It makes a single pass, because the lab
// parses the whole catalog before it can show anything.
func newPattern(e entry) pattern {
	p, rest := pattern{entry: e, literalBytes: len(e.english)}, e.english
	for e.section != caveats && strings.Contains(rest, "{") {
		at := placeholder.FindStringIndex(rest)
		if at == nil {
			break
		}
		p.literals = append(p.literals, rest[:at[0]])
		p.placeholders = append(p.placeholders, rest[at[0]:at[1]])
		p.literalBytes -= at[1] - at[0]
		rest = rest[at[1]:]
	}
	p.literals = append(p.literals, rest)
	return p
}

// placeholderType returns "name" for "{name2}". A type is a key of verbatimTypes or a catalog section.
func placeholderType(place string) string { return strings.Trim(place, "{}0123456789") }

// The building blocks of verbatimTypes.
const (
	number = `[-+−<>≤≥#]?(?:\d+(?:[,.]\d+)*(?:e[-+]?\d+)?(?: ?(?:%|[nµum]?s|min|[mhdy]|[kMGT]?i?B(?:/s)?|/s))?)+`
	bare   = `[\pL\pN_](?:[\pL\pN_.+=/%#-]*[\pL\pN_%])?`
	quoted = `"[^"]+"`
	name   = `(?:` + bare + `|` + quoted + `)`
)

// verbatimTypes are the placeholder types whose text is copied instead of translated, each with the
// text that it accepts.
var verbatimTypes = map[string]*regexp.Regexp{
	"number": regexp.MustCompile(`^` + number + `$`),
	"name":   regexp.MustCompile(`^` + name + `$`),
	"names":  regexp.MustCompile(`^` + name + `(?:, ` + name + `)*(?: and ` + name + `)?$`),
	"code":   regexp.MustCompile(`^(?:not )?[\w-]+\([^()]*\)(?: [<>=]+ ` + number + `(?: ± ` + number + `)?)?$`),
	"any":    regexp.MustCompile(``),
}

// listPart finds what differs between an English and a Chinese list of names.
var listPart = regexp.MustCompile(quoted + `|, | and `)

// chineseListPart translates a match of listPart.
func chineseListPart(part string) string {
	switch part {
	case ", ":
		return "、"
	case " and ":
		return " 和 "
	}
	return chineseName(strings.Trim(part, `"`))
}

// chineseName sets off a name. One in Latin letters stands out in a Chinese sentence without quotation
// marks, so only a Chinese name gets them.
func chineseName(name string) string {
	if strings.ContainsFunc(name, isWide) {
		return "“" + name + "”"
	}
	return name
}

// Matching backtracks, and a user's text can match patterns in very many ways. A text that exceeds
// either of these heuristic limits stays English, unless it has an exact entry.
const (
	stepsMax  = 60_000 // candidate values tried for placeholders, per paragraph
	lengthMax = 1000   // bytes
)

// search is the state of the backtracking search that translates one paragraph.
type search struct {
	*catalog
	known map[phrase]string // memoized results; "" means no translation, or still in progress
	steps int               // counts up to stepsMax
}

// sentences translates a text as a whole if it can. Otherwise it translates the shortest run of
// leading sentences that has a translation, and continues with the rest.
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

// sentence translates a text as written, or else with its first letter in lower case. A single
// capitalized word is not retried, because it is probably the user's: a scenario titled "Backup" does
// not mean the role "backup".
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
		s.known[p] = "" // stops the recursion if a pattern leads back to this phrase
		said = s.firstMatch(p)
		s.known[p] = said
	}
	return said, said != ""
}

// firstMatch translates a phrase with the first pattern that matches it, or returns "".
func (s *search) firstMatch(text phrase) string {
	for _, p := range s.patterns[text.section] {
		rest, ok := strings.CutPrefix(text.english, p.literals[0])
		if !ok || !strings.HasSuffix(rest, p.literals[len(p.placeholders)]) {
			continue
		}
		if values, ok := s.match(p, 0, rest); ok {
			return dropChineseSpaces(strings.NewReplacer(values...).Replace(p.translation))
		}
	}
	return ""
}

// match matches rest against a pattern, starting at the placeholder with index place. It tries the
// shortest value for that placeholder first, and backtracks. It returns pairs of a placeholder and its
// translated value, as strings.NewReplacer takes them.
func (s *search) match(p *pattern, place int, rest string) (values []string, ok bool) {
	if place == len(p.placeholders) {
		return nil, rest == ""
	}
	after := p.literals[place+1]
	end := 1                            // of the value, which must not be empty
	if place == len(p.placeholders)-1 { // the last value must reach the final literal
		end = max(end, len(rest)-len(after))
	}
	for ; end <= len(rest) && s.steps < stepsMax; end++ {
		skipped := strings.Index(rest[end:], after)
		if skipped < 0 {
			break
		}
		end += skipped
		s.steps++
		value, ok := s.value(p.placeholders[place], rest[:end])
		if !ok {
			continue
		}
		if values, ok = s.match(p, place+1, rest[end+len(after):]); ok {
			return append(values, p.placeholders[place], value), true
		}
	}
	return nil, false
}

// value translates the text matched by a placeholder. It fails if the placeholder does not accept it.
func (s *search) value(place, english string) (string, bool) {
	switch typ := placeholderType(place); {
	case verbatimTypes[typ] == nil:
		return s.phrase(phrase{typ, english})
	case !verbatimTypes[typ].MatchString(english):
		return "", false
	case typ == "name" || typ == "names":
		return listPart.ReplaceAllStringFunc(english, chineseListPart), true
	}
	return english, true
}
