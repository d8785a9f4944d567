package view

import (
	"time"

	"nines/nodes"
)

// Drawer is a protocol or a system that has more to show than a View holds. It is asked when
// a Shower would be.
type Drawer interface {
	// Draw adds the shapes of d.Node. It is called between events, for every frame, so its work
	// must not grow with the length of the run. It must change nothing else.
	Draw(d *Drawing)
}

// Recorder is a system whose shapes need some of the past, such as the last heartbeats.
type Recorder interface {
	// Record is called once before a run that somebody watches. Other runs keep nothing for
	// a picture. What is recorded must not change the run.
	Record()
}

// Drawing is the shapes of one machine at one instant. Those of a system's machines that have
// the same title are drawn together.
type Drawing struct {
	Node *nodes.Node // that is looked at
	Key  uint64      // that the viewer has chosen

	Rows          []Row
	Grids         []Grid
	Gauges        []Gauge
	StateMachines []StateMachine
}

// Ask lets a part of a protocol add its shapes, if it is a Drawer.
func (d *Drawing) Ask(part any) {
	if drawer, ok := part.(Drawer); ok {
		drawer.Draw(d)
	}
}

// Label is some words, which are translated, and a name or a number after them, which is not.
// Either may be empty.
type Label struct{ Words, Name string }

// Look is how a cell is drawn. The looks differ in more than their colour.
type Look uint8

// The looks of a cell.
const (
	Blank     Look = iota // nothing is there
	Solid                 // something is there, and in order
	Tentative             // it is not certain or not complete yet
	Striped               // it is derived from other cells, as parity is
	Active                // it is being worked on
	Bad                   // it is stale, has failed or is lost
)

// Cell is a place in a row or a grid.
type Cell struct {
	Look   Look
	Text   string // three characters at most, which are not translated: a term, "P"
	Says   string // what it means, for the legend: "not committed"
	Colour int64  // cells with the same number above 0 have the same colour
	Count  int64  // in a row, how many such cells follow each other; 0 is one
}

// Row is cells in their order, such as the last calls or the entries of a log.
type Row struct {
	Title Label
	Cells []Cell // a hundred at most, with their counts unless it is numbered

	// First is the number of the first cell, or 0 if cells have no numbers. Numbered rows are
	// aligned, and long stretches in which no row changes are left out.
	First int64
	// Mark is the number of the cell after which a mark is drawn, if MarkSays is not empty.
	Mark     int64
	MarkSays string
}

// Grid is cells in rows and columns, such as stripes over disks. It has room for about
// 8 rows and 24 columns.
type Grid struct {
	Title   Label
	Columns []Heading
	Rows    []Heading
	Cells   [][]Cell // by row, then by column
}

// Heading names a row or a column of a grid.
type Heading struct {
	Label
	Bad  bool        // what it stands for has failed or is lost
	Node *nodes.Node // that it stands for, or nil; it has the machine's name then, and can be clicked
	Disk int64       // the number that selects the disk that it stands for, or 0; it can be clicked
}

// Unit is what a gauge counts.
type Unit uint8

// The units of a gauge.
const (
	Things      Unit = iota // Value of Most
	Percent                 // Value is shown as a share of Most
	Nanoseconds             // Value is what is left of Most
)

// Gauge is a bar.
type Gauge struct {
	Title Label
	Value int64
	Most  int64 // 0: there is no limit, and the gauges with this title share a scale
	Unit  Unit
	Bad   bool // it is full, or has run out
}

// Countdown returns the gauge of a timer.
func Countdown(title string, left, whole time.Duration) Gauge {
	return Gauge{Title: Label{Words: title}, Value: int64(max(0, left)), Most: int64(max(1, whole, left)), Unit: Nanoseconds, Bad: left <= 0}
}

// StateMachine is up to four states, of which one is the current one.
type StateMachine struct {
	Title   Label
	States  []State
	Current int64 // index in States
}

// State is a state of a StateMachine.
type State struct {
	Name string
	Says string  // what happens in it, in a few words
	Next []int64 // the states that it can lead to
}
