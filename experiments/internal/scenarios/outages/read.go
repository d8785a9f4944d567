package outages

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"time"
)

// Read reads a log whose first columns are the machine, and the seconds at which it went down and up.
func Read(r io.Reader, o Options) (*Log, error) {
	rows, err := csv.NewReader(r).ReadAll()
	if err != nil || len(rows) < 2 || len(rows[0]) < 3 {
		return nil, fmt.Errorf("%s: expected a heading, and rows of machine, down and up", o.File)
	}
	l, index := new(Log), map[string]int32{}
	for i, row := range rows[1:] {
		if _, known := index[row[0]]; !known {
			index[row[0]], l.Machines = int32(len(l.Machines)), append(l.Machines, row[0])
		}
		down, errDown := time.ParseDuration(row[1] + "s")
		up, errUp := time.ParseDuration(cmp.Or(row[2], row[1]) + "s")
		if errDown != nil || errUp != nil || up < down || o.Fleet > 0 && int64(len(index)) > o.Fleet {
			return nil, fmt.Errorf("%s:%d: this is no outage of the fleet", o.File, i+2)
		}
		l.Outages, l.Length = append(l.Outages, Outage{down, up, index[row[0]], row[2] == ""}), max(l.Length, up)
	}
	slices.SortFunc(l.Outages, func(a, b Outage) int { return cmp.Or(cmp.Compare(a.Down, b.Down), cmp.Compare(a.Machine, b.Machine)) })
	all, latest := l.Outages, map[int32]int{}
	l.Outages = nil
	for _, next := range all {
		if next.Open {
			next.Up = l.Length
		}
		if i, known := latest[next.Machine]; known && next.Down <= l.Outages[i].Up {
			l.Outages[i].Up, l.Outages[i].Open = max(l.Outages[i].Up, next.Up), l.Outages[i].Open || next.Open
			continue
		}
		latest[next.Machine], l.Outages = len(l.Outages), append(l.Outages, next)
	}
	return l, nil
}
