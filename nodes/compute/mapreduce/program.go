package mapreduce

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"nines/sim"
)

// Program is what a job really computes. Its functions must depend on their arguments alone.
type Program struct {
	Map func(line string, emit func(key, value string))
	// Combine merges the values of a key in the output of one map; nil: all are shuffled.
	Combine func(values []string) string
	// Reduce returns whole lines.
	Reduce    func(key string, values []string) string
	Partition Partition
}

// Partition says which reduce gets a record.
type Partition uint8

const (
	ByHash   Partition = iota // of its key
	ByRange                   // of keys, so that the parts are in order
	AtRandom                  // whatever its key is
)

// WordCount counts what stands between blanks, as the example of Hadoop does. So "The", "the" and
// "the," are three words. It writes a line with each word, a tab and the count.
func WordCount() *Program {
	sum := func(values []string) string {
		var total int64
		for _, v := range values {
			count, _ := strconv.ParseInt(v, 10, 64) // this program has written it
			total += count
		}
		return strconv.FormatInt(total, 10)
	}
	return &Program{
		Map: func(line string, emit func(key, value string)) {
			for word := range strings.FieldsFuncSeq(line, func(r rune) bool { return strings.ContainsRune(" \t\r\f", r) }) {
				emit(word, "1")
			}
		},
		Combine: sum,
		Reduce:  func(word string, counts []string) string { return word + "\t" + sum(counts) + "\n" },
	}
}

// Sort sorts lines by their bytes.
func Sort() *Program { return identity(ByRange) }

// Deal deals the lines out to the reduces at random. A map that runs again must draw the same
// numbers, or else lines are lost and doubled.
func Deal() *Program { return identity(AtRandom) }

func identity(p Partition) *Program {
	return &Program{
		Map:       func(line string, emit func(key, value string)) { emit(line, "") },
		Reduce:    func(line string, times []string) string { return strings.Repeat(line+"\n", len(times)) },
		Partition: p,
	}
}

// Sequential returns the output of the program on one machine: without splits, combining and shuffle.
func (p *Program) Sequential(text string) string {
	return p.join([]string{p.reduce(p.emit(text))})
}

// record is a key with a value.
type record struct{ key, value string }

// size returns the bytes of records, with two for their lengths each.
func size(records []record) (bytes int64) {
	for _, r := range records {
		bytes += int64(len(r.key) + len(r.value) + 2)
	}
	return bytes
}

func (p *Program) emit(text string) (records []record) {
	for line := range strings.Lines(text) {
		p.Map(strings.TrimSuffix(line, "\n"), func(key, value string) { records = append(records, record{key, value}) })
	}
	return records
}

// group sorts records, and calls f for each key.
func group(records []record, f func(key string, values []string)) {
	slices.SortFunc(records, func(a, b record) int {
		if order := strings.Compare(a.key, b.key); order != 0 {
			return order
		}
		return strings.Compare(a.value, b.value)
	})
	var values []string
	for i, r := range records {
		if values = append(values, r.value); i+1 == len(records) || records[i+1].key != r.key {
			f(r.key, values)
			values = values[:0]
		}
	}
}

// partition maps a split, and returns the records for each reduce.
func (p *Program) partition(split string, reduces int64, bounds []string, draws sim.Stream) [][]record {
	parts := make([][]record, reduces)
	put := func(key, value string) {
		var to uint64
		switch p.Partition {
		case ByHash:
			to = sim.HashString(key) % uint64(reduces)
		case ByRange:
			i, _ := slices.BinarySearch(bounds, key)
			to = uint64(i)
		case AtRandom:
			to = draws.Below(uint64(reduces))
		}
		parts[to] = append(parts[to], record{key, value})
	}
	records := p.emit(split)
	if p.Combine != nil {
		group(records, func(key string, values []string) { put(key, p.Combine(values)) })
		return parts
	}
	for _, r := range records {
		put(r.key, r.value)
	}
	return parts
}

func (p *Program) reduce(records []record) string {
	var out strings.Builder
	group(records, func(key string, values []string) { out.WriteString(p.Reduce(key, values)) })
	return out.String()
}

// bounds returns the last key of each range but the last, from a sample of the lines.
func (p *Program) bounds(text string, reduces int64) (bounds []string) {
	const samples = 1000
	var keys []string
	line, every := 0, strings.Count(text, "\n")/samples+1
	for text := range strings.Lines(text) {
		if line++; line%every == 0 {
			for _, r := range p.emit(text) {
				keys = append(keys, r.key)
			}
		}
	}
	slices.Sort(keys)
	for i := int64(1); i < reduces && keys != nil; i++ {
		bounds = append(bounds, keys[i*int64(len(keys))/reduces])
	}
	return bounds
}

// join makes one output of the parts. Only ranges promise an order, so other lines are sorted.
func (p *Program) join(parts []string) string {
	all := strings.Join(parts, "")
	if p.Partition == ByRange {
		return all
	}
	lines := slices.Collect(strings.Lines(all))
	slices.SortFunc(lines, func(a, b string) int { return cmp.Compare(strings.TrimSuffix(a, "\n"), strings.TrimSuffix(b, "\n")) })
	return strings.Join(lines, "")
}
