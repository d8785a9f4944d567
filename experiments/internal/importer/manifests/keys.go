package manifests

import (
	"cmp"
	"fmt"
	"time"

	"nines/experiments/document"
	"nines/sim"
)

// Upper limits of scenario keys.
const (
	day          = 24 * time.Hour
	durationMax  = day // of most keys
	percentMax   = 100
	podsMax      = 1000
	thresholdMax = 1000    // counts of probes, errors and retries
	permitsMax   = 100_000 // permits and queue of a bulkhead
)

// Arguments for the methods of keys.
const (
	noDefault     = "" // any value but the empty one is written
	zeroByDefault = 0  // a zero is omitted
	noShorthand   = "" // a group is always written as a map
)

// keys builds a YAML map of scenario keys. Its methods omit a value that equals the key's default (the parameter
// byDefault), and clamp it to the key's maximum (the parameter most).
type keys struct {
	of      *system // receives the notes about clamped values
	entries []document.Entry
}

func (s *system) keys() *keys { return &keys{of: s} }

func (k *keys) put(key string, value *document.Node) {
	k.entries = append(k.entries, document.NewEntry(key, value))
}

func (k *keys) text(key, value, byDefault string) {
	if value != byDefault {
		k.put(key, document.NewText(value))
	}
}

func (k *keys) list(key string, words ...string) {
	var items []*document.Node
	for _, word := range words {
		items = append(items, document.NewText(word))
	}
	k.put(key, document.NewList(items...))
}

// number writes a positive count. As in Kubernetes and Istio, 0 means the default.
func (k *keys) number(key string, value, byDefault, most count) {
	if value > 0 && value != byDefault {
		k.text(key, fmt.Sprint(clamp(k.of, key, value, 1, most)), noDefault)
	}
}

// percent writes a percentage. It is at least 1%, unless the key's default is 0%.
func (k *keys) percent(key string, value, byDefault, most count) {
	k.text(key, fmt.Sprint(clamp(k.of, key, value, min(byDefault, 1), most), "%"), fmt.Sprint(byDefault, "%"))
}

// time writes a duration. A positive duration is at least 1ms.
func (k *keys) time(key string, value, byDefault, most time.Duration) {
	if value != byDefault {
		least := min(value, 1) * time.Millisecond
		k.text(key, sim.FormatDuration(clamp(k.of, key, value, least, most)), noDefault)
	}
}

func (k *keys) quota(key string, q quota, byDefault string) {
	most := count(podsMax)
	if q.Unit != "" {
		most = 100
	}
	k.text(key, fmt.Sprint(clamp(k.of, key, q.Count, 0, most), q.Unit), byDefault)
}

// group writes inner as a nested map. If its only key is short, it uses the shorthand: "retry: 3" instead of
// "retry: {times: 3}".
func (k *keys) group(key, short string, inner *keys) {
	if e := inner.entries; len(e) == 1 && e[0].Key.Text == short {
		k.put(key, e[0].Value)
	} else {
		k.put(key, document.NewMap(e...))
	}
}

// clamp limits a value to [least, most], and adds a note to s if that changes it.
func clamp[T cmp.Ordered](s *system, key string, value, least, most T) T {
	s.noteIf(value < least || value > most, key+" is beyond the range that nines accepts, so the nearest valid value is used")
	return max(least, min(value, most))
}
