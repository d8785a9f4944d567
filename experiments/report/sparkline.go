package report

import (
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"nines/experiments"
	"nines/experiments/run"
	"nines/sim"

	"github.com/jedib0t/go-pretty/v6/text"
)

// A sparkline has so many columns at most, and as many operations in each on
// average, for gaps to be rare.
const (
	sparkMax  = 60
	perColumn = 5
)

// overTime draws the first runs over time, with the faults under them: a line a variant
// or, of one variant, a line a load. It shows the measure of the scenario's first timeline
// figure, or else the yield. One run says little of a study.
func (a *answer) overTime() {
	if a.result.Study && !a.style.Verbose {
		return
	}
	variants := make([]run.Variant, 0, len(a.result.Variants))
	for i, v := range a.result.Variants {
		if v.First == nil {
			v.First = a.again(i)
		}
		if v.First != nil {
			variants = append(variants, v)
		}
	}
	if a.followFigure(variants) && !a.style.Verbose {
		return
	}
	if len(variants) > 1 && !a.style.Verbose {
		a.contrast(variants)
		return
	}
	for i := range variants {
		v := &variants[i]
		name := ""
		if v.Name() != "" {
			name = " of " + quoted(v)
		}
		a.timeline([]*experiments.Observation{v.First}, "availability"+name+" in the first run", loadTracks(v.First))
	}
}

// contrast draws the load that the primary measure is about, a line a variant.
func (a *answer) contrast(variants []run.Variant) {
	first := variants[0].First
	all := loadTracks(first)
	if len(all) == 0 {
		return
	}
	load := all[0].name
	if i := slices.IndexFunc(all, func(t track) bool { return slices.Contains(a.primary().Args.Loads(), t.name) }); i >= 0 {
		load = all[i].name
	}
	var tracks []track
	var runs []*experiments.Observation
	for _, v := range variants {
		same := v.Scenario.Window == first.Scenario.Window
		for _, t := range loadTracks(v.First) {
			if same && t.name == load {
				tracks = append(tracks, track{v.Name(), t.columns, t.heights})
				runs = append(runs, v.First)
			}
		}
	}
	a.timeline(runs, "availability of "+strconv.Quote(load)+", "+a.firstRunsOf(len(runs)), tracks)
}

// firstRunsOf says which runs a timeline of so many variants shows. It leaves out those that
// lack its measure, or that cover another period.
func (a *answer) firstRunsOf(drawn int) string {
	if all := len(a.result.Variants); drawn < all {
		return fmt.Sprintf("run 0 in %d of %d variants", drawn, all)
	}
	return "run 0 of each variant"
}

// againMax is how many events a run may have to be made again to be drawn: a
// second's worth, or two.
const againMax = 1_000_000

// again makes the first run of a variant again, where it was kept from an
// execution that was interrupted; nil if that does not give the run that was
// kept, or takes too long.
func (a *answer) again(variant int) *experiments.Observation {
	r := a.result
	at := int64(variant) * r.Replications
	if r.File.Unrepeatable != nil || r.Variants[variant].Scenario.Computed() || at >= int64(len(r.Runs)) || r.Runs[at].Events > againMax {
		return nil
	}
	o, err := r.Variants[variant].Scenario.Run(sim.Options{Seed: r.Seed})
	if err != nil || o.Digest != r.Runs[at].Digest {
		return nil
	}
	return o
}

// axis maps time to columns.
type axis struct {
	from, to sim.Time
	columns  int
}

// column returns where an instant stands, as measure.Series has it; instants
// outside are moved in. A float has no room for the nanoseconds of 104 days.
func (x axis) column(t sim.Time) int {
	t = max(x.from, min(t, x.to-1))
	high, low := bits.Mul64(uint64(t-x.from), uint64(x.columns))
	column, _ := bits.Div64(high, low, uint64(x.to-x.from))
	return int(column)
}

// track is what one line shows.
type track struct {
	name    string
	columns int                             // that it can fill
	heights func(x axis, top int64) []int64 // of each column, from 0 to top, or blank
}

// blank is the height of a column without a value.
const blank = -1

// loadTracks are the loads of a run that have enough operations to be drawn: scripts do not.
func loadTracks(o *experiments.Observation) (tracks []track) {
	for i, l := range o.Loads {
		if len(l.Load.Script) == 0 {
			operations := int64(len(l.Operations))
			if o.Gathered {
				operations = o.Askings[i].Journal.Len()
			}
			tracks = append(tracks, yieldTrack(o, l.Load.Name, operations))
		}
	}
	return tracks
}

// timeline draws tracks under one heading, and under them the faults of their runs.
func (a *answer) timeline(runs []*experiments.Observation, heading string, tracks []track) {
	if len(tracks) == 0 {
		return
	}
	o, faults := runs[0], a.faultRows(runs)
	w, label, fewest := o.Scenario.Window, 0, math.MaxInt
	for _, t := range tracks {
		label, fewest = max(label, text.StringWidth(t.name)), min(fewest, t.columns)
	}
	label = min(label+padding, labelMax)
	for _, row := range faults {
		label = max(label, text.StringWidth(row.label)+padding)
	}
	x := axis{w.From, w.To, max(10, min(sparkMax, a.style.Columns()-label, fewest))}
	lines := a.sparks(x, tracks)
	for _, l := range lines {
		label = max(label, min(text.StringWidth(a.several(l))+padding, labelMax))
		if labelled := a.rowName("variants", a.several(l)); labelled != a.several(l) {
			label = max(label, text.StringWidth(labelled)+padding)
		}
	}
	if room := max(10, a.style.Columns()-label); room < x.columns {
		x.columns = room
		lines = a.sparks(x, tracks)
	}
	even := func(s sparkline) bool {
		first, _ := utf8.DecodeRuneInString(strings.TrimSpace(s.line))
		return strings.Trim(s.line, " "+string(first)) == ""
	}
	nothingHappened := len(o.Episodes) == 0 && len(faults) == 0 && len(lines) == 1 && even(lines[0])
	if nothingHappened && !a.style.Verbose {
		return
	}
	a.gap()
	heading = a.language.Text(heading + ", " + span(w.From) + " to " + span(w.To))
	a.line("%s%s", strings.Repeat(" ", max(0, min(label, a.style.Columns()-text.StringWidth(heading)))), heading)
	for _, l := range lines {
		name := a.several(l)
		if labelled := a.rowName("variants", name); text.StringWidth(labelled) < label {
			name = labelled
		}
		a.line("%s%s", text.Pad(text.Trim(name, label-1), label, ' '), l.line)
		a.glossary.hasGap = a.glossary.hasGap || strings.Contains(l.line, " ")
	}
	a.bands(faults, x, label)
}

// labelMax is what the names of tracks that look alike may take.
const labelMax = 24

// sparkline is one line, of all tracks that look alike.
type sparkline struct {
	names []string
	line  string
}

// several names the tracks of a line.
func (a *answer) several(l sparkline) string {
	return a.fit(l.names, a.style.Columns()-labelMax+padding)
}

func (a *answer) sparks(x axis, tracks []track) (lines []sparkline) {
	for _, t := range tracks {
		line := a.style.spark(x, t)
		same := func(s sparkline) bool { return s.line == line }
		if i := slices.IndexFunc(lines, same); i >= 0 {
			lines[i].names = append(lines[i].names, t.name)
		} else {
			lines = append(lines, sparkline{[]string{t.name}, line})
		}
	}
	return lines
}

// span prints an instant without needless digits.
func span(t sim.Time) string { return sim.FormatDuration(t.Sub(sim.Start)) }

// yieldTrack shows the share of the operations that succeeded, by the time at which
// they were invoked; a column in which nothing was offered stays blank.
func yieldTrack(o *experiments.Observation, name string, operations int64) track {
	return track{name, int(min(operations/perColumn, math.MaxInt32)), func(x axis, top int64) []int64 {
		heights := slices.Repeat([]int64{blank}, x.columns)
		for i, r := range o.Yields(name, int64(x.columns)) {
			if r.Den > 0 {
				heights[i] = r.Num * top / r.Den
			}
		}
		return heights
	}}
}

// spark draws a track.
func (s Style) spark(x axis, t track) string {
	bars := s.glyphs().bars
	line := make([]rune, x.columns)
	for i, height := range t.heights(x, int64(len(bars)-1)) {
		line[i] = ' '
		if height != blank {
			line[i] = bars[height]
		}
	}
	return string(line)
}
