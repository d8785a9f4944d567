package words

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Count prints so many things: "1 run", "12 runs". The number may have been
// printed already, as by Grouped.
func Count(number any, thing string) string {
	text := fmt.Sprint(number)
	return text + " " + thing + Agree(text, "", "s")
}

// Plural returns the regular plural of a noun phrase: losses, periods without a leader.
func Plural(thing string) string {
	head := thing
	for _, preposition := range []string{" of ", " in ", " with ", " without "} {
		head, _, _ = strings.Cut(head, preposition)
	}
	rest := thing[len(head):]
	for _, ending := range []string{"s", "x", "ch", "sh"} {
		if strings.HasSuffix(head, ending) {
			return head + "es" + rest
		}
	}
	if stem, ok := strings.CutSuffix(head, "y"); ok && strings.TrimRight(stem, "aeou") == stem {
		return stem + "ies" + rest
	}
	return head + "s" + rest
}

// A returns a thing with its article: a system, an event, a one-way street.
func A(thing string) string {
	if thing != "" && strings.Contains("aeiou", thing[:1]) && !strings.HasPrefix(thing, "one") {
		return "an " + thing
	}
	return "a " + thing
}

// Agree returns the form of a word that goes with a number: "was" with 1, "were"
// with any other.
func Agree(number any, one, other string) string {
	if fmt.Sprint(number) == "1" {
		return one
	}
	return other
}

// Grouped prints a number in groups of three digits: "1,234,567".
func Grouped[N ~int | ~int64 | ~uint64](number N) string {
	text := strconv.FormatUint(uint64(number), 10)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// List joins names by commas and, before the last one, a word: "A1, A2 and B1".
func List(names []string, last string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	end := len(names) - 1
	return strings.Join(names[:end], ", ") + " " + last + " " + names[end]
}

// Some joins so many names by commas, and counts the others: "A1, A2 and 7 more".
func Some(names []string, most int) string {
	if more := len(names) - most; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), more)
	}
	return strings.Join(names, ", ")
}

// Quoted puts each name in double quotes, as %q does. A sentence quotes the names that a user chose,
// so that a variant called one cannot be read as a word of the sentence.
func Quoted(names []string) []string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = strconv.Quote(name)
	}
	return quoted
}

// Once appends a name, or whatever it is, unless the list has it.
func Once[T comparable](list []T, name T) []T {
	if slices.Contains(list, name) {
		return list
	}
	return append(list, name)
}

// Capital begins a sentence: its first letter becomes a capital.
func Capital(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(first)) + text[size:]
}
