package callgraph

import (
	"strconv"
	"strings"
	"unicode"
)

// wordsOf splits a name at punctuation and where lower case changes to upper, and returns its words in lower case.
func wordsOf(name string) []string {
	var spaced strings.Builder
	last := ' '
	for _, c := range name {
		if unicode.IsUpper(c) && unicode.IsLower(last) {
			spaced.WriteByte(' ')
		}
		spaced.WriteRune(unicode.ToLower(c))
		last = c
	}
	return strings.FieldsFunc(spaced.String(), func(c rune) bool { return !inName(c) })
}

func inName(c rune) bool { return unicode.IsLetter(c) || unicode.IsDigit(c) || unicode.IsMark(c) }

// Names hands out names that scenarios accept, each once.
type Names map[string]bool

// Take reserves and returns the first unused name among wishes, after converting it with [Plain]. If all are in
// use, it appends a number to the first.
func (taken Names) Take(wishes ...string) string {
	for i := 0; ; i++ {
		name := Plain(wishes[min(i, len(wishes)-1)])
		if i >= len(wishes) {
			name = Plain(wishes[0]) + "-" + strconv.Itoa(i-len(wishes)+2)
		}
		if !taken[name] {
			taken[name] = true
			return name
		}
	}
}

// freeName returns an endpoint name based on wish that s does not use yet.
func (s *System) freeName(wish string) string {
	names := Names{}
	for _, e := range s.Endpoints {
		names[e.Name] = true
	}
	return names.Take(wish)
}

// Plain converts text to a valid name in a scenario: a letter, followed by letters, digits, - and _.
func Plain(text string) string {
	const most = 48 // which leaves room for a number or a suffix
	name := []rune(strings.Join(strings.FieldsFunc(strings.ReplaceAll(text, "{id}", "id"), func(c rune) bool { return !inName(c) && c != '_' }), "-"))
	if len(name) == 0 || !unicode.IsLetter(name[0]) {
		name = append([]rune("n"), name...)
	}
	return string(name[:min(len(name), most)])
}

// Reserved returns the names that mean something else where a system is named.
func Reserved() Names {
	return Names{"internet": true, "all": true, "leader": true, "minority": true, "majority": true, "true": true, "false": true}
}
