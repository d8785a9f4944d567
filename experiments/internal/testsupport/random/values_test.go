package random

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/param"
)

func pick[T any](d *draft, among ...T) T { return among[d.random.IntN(len(among))] }

func shuffled[T any](d *draft, list []T) []T {
	list = slices.Clone(list)
	d.random.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}

func (d *draft) chance(share float64) bool { return d.random.Float64() < share }

// times does something a random number of times.
func (d *draft) times(least, most int, do func()) {
	for range least + d.random.IntN(most-least+1) {
		do()
	}
}

// ownNames are those of endpoints, groups, alerts and branches. They are few, so that they meet.
var ownNames = []string{"x", "y"}

// quantities are the values to try for a key whose description, Value.Says, has a phrase. They are
// small, so that timers fire and limits are reached within a short run.
var quantities = []struct {
	phrase string
	values []string
}{
	{"time", []string{"0s", "2ms", "20ms", "100ms", "300ms", "1s", "3s"}},
	{"distribution of time", []string{"exponential(5ms)", "exponential(200ms)", `"uniform(10ms, 1s)"`}},
	{"distribution of numbers", []string{"uniform(2)", `"zipf(20, 1)"`}},
	{"link", []string{"1ms", "exponential(20ms)"}},
	{"number", []string{"0", "1", "1", "2", "2", "3", "5", "12"}},
	{"share", []string{"0%", "5%", "30%", "50%", "90%", "100%"}},
	{"size", []string{"512B", "4KiB", "64KiB", "1MiB", "64MiB"}},
	{"per second", []string{"100kB/s", "50MB/s"}},
	{"rate", []string{"2/s", "40/s"}},
	{"site", []string{"A", "B"}},
	{"machines", []string{"1", "2", "3", "5", "{A: 1, B: 2}", "{C: 1}"}},
	{"{B: 1}", []string{"{B: 1}"}},
	{"list of names", []string{"[x]", "[x, y]"}},
	{"map of maps of shares", []string{"{z: {x: 60%, y: 40%}}"}},
	{"map of whole numbers", []string{"{x: 10}"}},
	{"map or list of maps", []string{"{at: 1s, for: 1s, times: 5}"}},
	{"text", []string{"A", "B1", "A+B", "one", "quorum", "all", "any", "backup", "2", "x", "y"}},
}

var (
	quoted = regexp.MustCompile("`([a-z-]+)`")
	word   = regexp.MustCompile(`[a-z][a-z-]+`)
)

func quotedWords(doc string) (words []string) {
	for _, match := range quoted.FindAllStringSubmatch(doc, -1) {
		words = append(words, match[1])
	}
	return words
}

// value returns what may stand for a key, as YAML. The decoder decides whether it does.
func (d *draft) value(key param.Param) string {
	v := key.Value
	switch {
	case v.Instead != "" && d.chance(0.2):
		return v.Instead
	case namesCalls(key):
		return "{" + d.system() + ": " + d.entries(v.Inner) + "}"
	case v.Named:
		return "{" + pick(d, ownNames...) + ": " + d.entries(v.Inner) + "}"
	case v.Inner != nil:
		return d.entries(v.Inner)
	case strings.HasPrefix(v.Says, "list of") && v.Choices != nil:
		return "[" + pick(d, v.Choices...) + "]"
	}
	// First a group is chosen and then a value, so that a long list does not crowd out a short one.
	var groups [][]string
	if v.Choices != nil {
		groups = append(groups, v.Choices)
	}
	form, least, _ := v.Form()
	if form == param.FormChoice && groups != nil {
		return pick(d, v.Choices...)
	}
	for _, q := range quantities {
		if strings.Contains(v.Says, q.phrase) {
			groups = append(groups, q.values)
		}
	}
	if form == param.FormNumber && least != "" && d.chance(0.15) {
		return least
	}
	if strings.Contains(v.Says, "system") || v.Says == "text" {
		groups = append(groups, []string{d.system()})
	}
	if v.Says == "text" {
		groups = append(groups, slices.Concat(quotedWords(key.Doc), d.operations(d.system())))
	}
	if v.Says == "list of names" && len(d.scenario.Faults) > 0 {
		groups = append(groups, []string{"[" + pick(d, d.scenario.Faults...).Name + "]"})
	}
	if groups == nil { // such as "poisson or constant"
		groups = append(groups, append(word.FindAllString(v.Says, -1), "1"))
	}
	return pick(d, pick(d, groups...)...)
}

// entries returns a map with the keys that a table needs, and a few others. Some keys are valid
// only together.
func (d *draft) entries(keys []param.Param) string {
	if len(keys) == 0 {
		return "{}"
	}
	var chosen []string
	d.times(1, pick(d, 1, 2, 3), func() {
		// Of two keys, that with more keys inside wins, because there is more to try.
		key, rival := pick(d, keys...), pick(d, keys...)
		if len(rival.Value.Inner) > len(key.Value.Inner) {
			key = rival
		}
		chosen = append(chosen, key.Name)
	})
	var entries []string
	for _, key := range keys {
		if key.Needed || slices.Contains(chosen, key.Name) {
			entries = append(entries, key.Name+": "+d.value(key))
		}
	}
	return "{" + strings.Join(entries, ", ") + "}"
}
