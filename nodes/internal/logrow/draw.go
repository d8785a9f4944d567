package logrow

import (
	"slices"
	"sort"
	"strconv"

	"nines/nodes/view"
)

// Log is the entries that one member has in memory. They are numbered from 1.
type Log struct {
	First, Last int64 // both included
	Commit      int64
	Term        func(index int64) int64 // 0: there is a gap
	Unordered   bool                    // terms may fall, so a run cannot be found by bisection
}

// Words are a protocol's own terms for the entries up to the commit index, for the later ones, and for that index.
type Words struct{ Certain, Uncertain, Mark string }

const (
	cellsUsual  = 8
	entriesMin  = 200 // for which a row takes more cells than usual
	cellsMax    = 24
	scannedMost = 4096 // entries of an unordered log
)

// Row returns the end of the log.
func (l Log) Row(w Words) view.Row {
	if l.Unordered {
		l.First = max(l.First, l.Last+1-scannedMost)
	}
	row := view.Row{Title: view.Label{Words: "log"}, First: l.Last + 1, Mark: l.Commit, MarkSays: w.Mark}
	for row.First > l.First && len(row.Cells) < cellsMax && (len(row.Cells) < cellsUsual || l.Last+1-row.First < entriesMin) {
		last := row.First - 1
		term := l.Term(last)
		row.First = l.startOfRun(last, term)
		cell := view.Cell{Look: view.Solid, Says: w.Certain, Text: short(term), Colour: term, Count: last + 1 - row.First}
		if term == 0 {
			cell = view.Cell{Says: "gap in the log", Count: cell.Count}
		} else if last > l.Commit {
			cell.Look, cell.Says = view.Tentative, w.Uncertain
		}
		row.Cells = append(row.Cells, cell)
	}
	slices.Reverse(row.Cells)
	return row
}

// startOfRun returns the first index from which all entries up to last are drawn alike.
func (l Log) startOfRun(last, term int64) int64 {
	first := l.First
	if last > l.Commit {
		first = max(first, l.Commit+1)
	}
	if !l.Unordered {
		return first + int64(sort.Search(int(last-first), func(i int) bool { return l.Term(first+int64(i)) == term }))
	}
	for last > first && l.Term(last-1) == term {
		last--
	}
	return last
}

// short keeps the last digits of a term that does not fit into a cell.
func short(term int64) string {
	text := strconv.FormatInt(term, 10)
	if len(text) > 3 {
		return "…" + text[len(text)-2:]
	}
	return text
}
