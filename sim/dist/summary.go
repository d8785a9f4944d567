package dist

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
)

// bin stands for rows with the same value, or nearly the same.
type bin struct {
	value        float64 // their mean
	rows, failed int64
}

func byValue(a, b bin) int { return cmp.Compare(a.value, b.value) }

const binsMax = 4096

// histogram holds any number of values in at most binsMax bins. Values share a
// bin if they differ only in their last bits. Unlike a sample, it keeps the mean
// and the rarest values.
type histogram struct {
	bins    []bin
	index   map[uint64]int
	dropped uint // bits
}

func (h *histogram) add(b bin) {
	key := math.Float64bits(b.value) >> h.dropped
	if i, known := h.index[key]; known {
		to := &h.bins[i]
		to.rows, to.failed = to.rows+b.rows, to.failed+b.failed
		to.value += float64((b.value - to.value) * (float64(b.rows) / float64(to.rows)))
		return
	}
	h.index[key] = len(h.bins)
	if h.bins = append(h.bins, b); len(h.bins) > binsMax {
		fine := h.bins
		h.bins, h.dropped = nil, h.dropped+1
		clear(h.index)
		for _, b := range fine {
			h.add(b)
		}
	}
}

const summaryHeading = "rows %d lost %d filtered %d nanoseconds %t dropped-bits %d\n"

// Summarize reads a file of any size as ReadCSV does, in constant memory, and
// returns a text of at most 4,097 lines for Parser.Summary. Up to 4,096 different
// values are kept exactly. Beyond that, close values are replaced by their mean:
// by less than 1% if they span nine orders of magnitude.
//
// After a heading, each line has a value, its rows, and the failures among them.
// Warnings may follow those lines, and begin with "! ". Other remarks come last,
// begin with "# " and need not be kept.
// Lifetimes with serial numbers take memory for each disk.
func Summarize(r io.Reader, from Table) (string, error) {
	h := &histogram{index: make(map[uint64]int)}
	t := &sample{Table: from}
	if err := t.read(r, func(b bin) error { h.add(b); return nil }); err != nil {
		return "", err
	}
	slices.SortFunc(h.bins, byValue)
	text := fmt.Appendf(nil, summaryHeading, t.all, t.left, t.filtered, t.dimension == Time, h.dropped)
	for _, b := range h.bins {
		if t.dimension == Time {
			b.value = math.RoundToEven(b.value)
		}
		text = fmt.Appendf(text, "%s %d %d\n", formatNumber(b.value), b.rows, b.failed)
	}
	for _, warning := range t.doubts {
		text = fmt.Appendf(text, "! %s\n", warning)
	}
	for _, note := range t.notes {
		if !slices.Contains(t.doubts, note) {
			text = fmt.Appendf(text, "# %s\n", note)
		}
	}
	return string(text), nil
}

// readSummary makes the distribution from what Summarize returned.
func readSummary(text string, from Table) (Distribution, error) {
	parts := strings.Split(strings.TrimSuffix(text, "\n"), "\n# ")
	kept := strings.Split(parts[0], "\n! ")
	t, r, isTime := &sample{Table: from, dimension: Number}, strings.NewReader(kept[0]+"\n"), false
	t.doubts, t.notes = kept[1:], slices.Concat(kept[1:], parts[1:])
	damaged := fmt.Errorf("%s: its summary is damaged: remove it, so that the file is read again", from.File)
	if _, err := fmt.Fscanf(r, summaryHeading, &t.all, &t.left, &t.filtered, &isTime, &t.dropped); err != nil || t.left < 0 || t.all <= t.left {
		return nil, damaged
	}
	if isTime {
		t.dimension = Time
	}
	for missing := t.all - t.left; missing > 0 || r.Len() > 0; {
		var b bin
		_, err := fmt.Fscanln(r, &b.value, &b.rows, &b.failed)
		if err != nil || !anywhere.holds(b.value) || b.rows < 1 || b.rows > missing || b.failed < 0 || b.failed > b.rows {
			return nil, damaged
		}
		t.bins, missing = append(t.bins, b), missing-b.rows
	}
	return t.distribution()
}
