package product

import (
	"regexp"
	"slices"
	"strings"
)

// pair is a name in a line of a configuration, with the words of its value.
type pair struct {
	name  string
	words []string
}

const quotedText = `"[^"]*"|'[^']*'`

var (
	lineWord      = regexp.MustCompile(`(?:` + quotedText + `|\S)+`)
	settingVerb   = regexp.MustCompile(`(?i)^(?:-|export|config set|alter system set|set(?: global| persist)?) `)
	assignment    = regexp.MustCompile(`^([\pL_][\w.-]*) ?(?:=|: | (?:TO|to) ) ?(.*)`)
	flagWord      = regexp.MustCompile(`^--?(\pL[\w.-]*)(?:([= ])(.*))?$`)
	connectionURI = regexp.MustCompile(`^[\w+:]+://\S*?\?(\S+)$`)
	furtherPair   = regexp.MustCompile(quotedText + `|[ ,;&]+[\pL_][\w.-]* ?=`)
)

// statementOf returns a line without its comment, and without the command that sets a value.
func statementOf(line string) string {
	words := lineWord.FindAllString(line, -1)
	if i := slices.IndexFunc(words, func(word string) bool { return word[0] == '#' || word[0] == ';' }); i >= 0 {
		words = words[:i]
	}
	return settingVerb.ReplaceAllString(strings.TrimSuffix(strings.Join(words, " "), ";"), "")
}

// pairsOf returns the settings of a statement. YAML folds lines into one unless | stands before
// them, so a text of one line may hold several.
func (p *Product) pairsOf(line string, mayBeFolded bool) []pair {
	if m := connectionURI.FindStringSubmatch(line); m != nil {
		return assignmentsOf(m[1])
	}
	m, words := assignment.FindStringSubmatch(line), lineWord.FindAllString(line, -1)
	switch {
	case m != nil && mayBeFolded:
		return assignmentsOf(line)
	case m != nil:
		return []pair{{m[1], m[2:]}}
	case slices.ContainsFunc(words, flagWord.MatchString):
		return flagsOf(words)
	}
	return p.directivesOf(words, mayBeFolded)
}

// assignmentsOf reads a=1 b=2, also with commas, semicolons or ampersands between them.
func assignmentsOf(line string) (all []pair) {
	lines := furtherPair.ReplaceAllStringFunc(line, func(found string) string {
		if unquoted(found) != found {
			return found
		}
		return "\n" + strings.TrimLeft(found, " ,;&")
	})
	for one := range strings.SplitSeq(lines, "\n") {
		m := assignment.FindStringSubmatch(one)
		if m == nil {
			return nil
		}
		all = append(all, pair{m[1], m[2:]})
	}
	return all
}

// flagsOf reads a command line. What stands before the first flag is the program.
func flagsOf(words []string) (all []pair) {
	for _, word := range words {
		flag, set, last := flagWord.FindStringSubmatch(word), assignment.FindStringSubmatch(unquoted(word)), len(all)-1
		switch {
		case flag != nil && flag[2] == " ": // an item of a list that has several words
			all = append(all, flagsOf(lineWord.FindAllString(word, -1))...)
		case flag != nil && flag[2] == "=":
			all = append(all, pair{flag[1], flag[3:]})
		case flag != nil:
			all = append(all, pair{name: flag[1]})
		case set != nil && last >= 0 && all[last].words == nil: // -c max_connections=200, --config retention.ms=1000
			all[last] = pair{set[1], set[2:]}
		case set != nil:
			all = append(all, pair{set[1], set[2:]})
		case last >= 0:
			all[last].words = append(all[last].words, word)
		}
	}
	return all
}

// directivesOf reads names that have their values behind a blank, as in redis.conf.
func (p *Product) directivesOf(words []string, mayBeFolded bool) (all []pair) {
	for len(words) > 0 {
		nameLength := 1
		if p.isSection(words[0]) { // sentinel monitor mymaster
			nameLength = max(1, min(3, len(words)-1))
		}
		name, rest := strings.Join(words[:nameLength], " "), words[nameLength:]
		end := slices.IndexFunc(rest, func(word string) bool { return mayBeFolded && (p.Named(word) != nil || p.isSection(word)) })
		if end < 1 {
			end = len(rest)
		}
		all, words = append(all, pair{name, append([]string(nil), rest[:end]...)}), rest[end:]
	}
	return all
}

func (p *Product) isSection(name string) bool {
	return slices.ContainsFunc(p.sections, func(section string) bool { return sameName(section, name) })
}

// unquoted removes one pair of quotes around a whole text.
func unquoted(text string) string {
	for _, quote := range []string{`"`, "'"} {
		if strings.Count(text, quote) == 2 && strings.HasPrefix(text, quote) && strings.HasSuffix(text, quote) {
			return text[1 : len(text)-1]
		}
	}
	return text
}
