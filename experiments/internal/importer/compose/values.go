package compose

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"

	"nines/experiments/internal/importer/workload"
)

// This file decodes typed values. Errors are stored in the loader, not returned. chargeBytes counts towards the size
// limit of the expanded project, and returns false after any error.

var kindNames = map[kind]string{scalar: "a single value", list: "a list", mapping: "keys with values"}

// expect reports whether n is present and of kind k. A value of another kind is recorded as an error.
func (l *loader) expect(n *node, k kind) bool {
	if !n.absent() && !n.is(k) {
		l.fail(n.at, "Compose expects %s here, not %s", kindNames[k], kindNames[n.kind])
	}
	return n.is(k)
}

func (l *loader) text(n *node) string {
	if !l.expect(n, scalar) || !l.chargeBytes(n.at, len(n.text)) {
		return ""
	}
	return n.text
}

// items returns the items of a list. A scalar counts as a list with one item.
func (l *loader) items(n *node) []*node {
	if n.is(scalar) {
		return []*node{n}
	}
	if !l.expect(n, list) || !l.chargeBytes(n.at, nodeBytes*len(n.items)) {
		return nil
	}
	return n.items
}

func (l *loader) keys(n *node) []string {
	if !l.expect(n, mapping) || !l.chargeBytes(n.at, nodeBytes*len(n.fields)) {
		return nil
	}
	return n.keys()
}

func (l *loader) texts(n *node) (all []string) {
	for _, item := range l.items(n) {
		all = append(all, l.text(item))
	}
	return all
}

func (l *loader) stringMap(n *node) map[string]string {
	all := map[string]string{}
	for _, key := range l.keys(n) {
		all[key] = l.text(n.get(key))
	}
	return all
}

func hasKnownValue(text string) bool { return text != "" && !strings.Contains(text, workload.Unknown) }

// quantity parses a non-negative value. It returns the default, usual, if the value is absent or depends on an
// unset variable. what describes the expected format in errors.
func quantity[T ~int64 | float64](l *loader, n *node, usual T, what string, parse func(string) (T, error)) T {
	text := l.text(n)
	if !hasKnownValue(text) {
		return usual
	}
	if value, err := parse(text); err == nil && value >= 0 {
		return value
	}
	l.fail(n.at, "Compose expects %s here", what)
	return usual
}

func (l *loader) countOr(n *node, usual int64) int64 {
	return quantity(l, n, usual, "a whole number of 0 or more", func(text string) (int64, error) {
		return strconv.ParseInt(strings.TrimSuffix(text, ".0"), 10, 64)
	})
}

func (l *loader) number(n *node) float64 {
	return quantity(l, n, 0, "a number such as 0.5", func(text string) (float64, error) { return strconv.ParseFloat(text, 64) })
}

func (l *loader) duration(n *node) time.Duration {
	return quantity(l, n, 0, "a duration such as 1m30s", parseDuration)
}

const day = 24 * time.Hour

var weeksAndDays = regexp.MustCompile(`(?s)^(?:(\d{1,3})w)?(?:(\d{1,4})d)?(.*)`)

// parseDuration extends time.ParseDuration with weeks and days.
func parseDuration(text string) (time.Duration, error) {
	m := weeksAndDays.FindStringSubmatch(text)
	rest, err := time.ParseDuration(cmp.Or(m[3], "0"))
	return time.Duration(7*numberOrZero(m[1])+numberOrZero(m[2]))*day + rest, err
}

// numberOrZero parses a non-negative integer, and returns 0 for anything else.
func numberOrZero(text string) int {
	n, err := strconv.ParseUint(text, 10, 31)
	if err != nil {
		return 0
	}
	return int(n)
}

// boolean is false for a value that is absent or unknown.
func (l *loader) boolean(n *node) bool {
	switch text := strings.ToLower(l.text(n)); text {
	case "true", "yes", "y", "on":
		return true
	case "false", "no", "n", "off":
		return false
	default:
		if hasKnownValue(text) {
			l.fail(n.at, "Compose expects true or false here")
		}
		return false
	}
}

func (l *loader) command(n *node) []string {
	if n.is(scalar) {
		return splitWords(l.text(n))
	}
	return l.texts(n)
}

// splitWords splits a command line into words, handling quotes and backslashes as a shell does.
func splitWords(line string) (all []string) {
	var word strings.Builder
	var quote rune
	begun, escaped := false, false
	for _, c := range line {
		switch {
		case escaped:
			word.WriteRune(c)
			escaped = false
		case c == '\\' && quote != '\'':
			begun, escaped = true, true
		case quote == 0 && strings.ContainsRune(`"'`, c):
			begun, quote = true, c
		case c == quote:
			quote = 0
		case quote != 0 || !unicode.IsSpace(c):
			word.WriteRune(c)
			begun = true
		case begun:
			all, begun = append(all, word.String()), false
			word.Reset()
		}
	}
	if begun {
		all = append(all, word.String())
	}
	return all
}

// unique keeps the first of equal values, and drops the zero value.
func unique[T comparable](values []T) (kept []T) {
	var zero T
	seen := map[T]bool{zero: true}
	for _, v := range values {
		if !seen[v] {
			seen[v], kept = true, append(kept, v)
		}
	}
	return kept
}
