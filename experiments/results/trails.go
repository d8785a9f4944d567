package results

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"path/filepath"
	"slices"

	"nines/experiments/run"
	"nines/sim"
)

// trailHeader is that of digests.csv: one or more rows a run.
func (c *columns) trailHeader() []string { return append(c.identity(), "trail") }

// trailBytesPerRow makes cells of 32,000 characters. Spreadsheets and Python's csv
// module refuse much longer ones.
const trailBytesPerRow = 24_000

// trail returns the rows of a run's trail, if it has one, in the alphabet of base 64.
func (c *columns) trail(r run.Run) (rows []byte) {
	if r.Trail == nil {
		return nil
	}
	data, err := r.Trail.MarshalBinary()
	if err != nil {
		panic("results: " + err.Error()) // there is none
	}
	// That alphabet needs no quotes, and to look for them took longer than all the rest.
	who := bytes.TrimSuffix(encode(append(c.who(r), "")), []byte("\n"))
	rows = make([]byte, 0, base64.StdEncoding.EncodedLen(len(data))+(len(data)/trailBytesPerRow+1)*(len(who)+1))
	for part := range slices.Chunk(data, trailBytesPerRow) {
		rows = append(base64.StdEncoding.AppendEncode(append(rows, who...), part), '\n')
	}
	return rows
}

// scanTrails gives each trail in the folder to take, up to the first that is torn.
func (f *Folder) scanTrails(take func(key, *sim.Trail)) error {
	var data []byte
	var of key
	end := func() bool {
		t := new(sim.Trail)
		whole := t.UnmarshalBinary(data) == nil
		if data = nil; whole {
			take(of, t)
		}
		return whole
	}
	err := f.trails.scan(f.folder, f.columns.which, func(k key, row []string) bool {
		if k != of && data != nil && !end() {
			return false
		}
		part, err := base64.StdEncoding.DecodeString(row[len(row)-1])
		if err != nil {
			return false
		}
		of, data = k, append(data, part...)
		return len(part) == trailBytesPerRow || end()
	})
	if data != nil && !end() {
		f.trails.torn = true
	}
	return err
}

// keepTrailed keeps only runs whose trails were kept as well: the others are
// made again.
func (f *Folder) keepTrailed() error {
	events := make(map[key]uint64)
	if err := f.scanTrails(func(k key, t *sim.Trail) { events[k] = t.Events() }); err != nil {
		return err
	}
	f.Kept = slices.DeleteFunc(f.Kept, func(r run.Run) bool {
		had, found := events[keyOf(r)]
		return f.Plan.Trail(r.Point, r.Replication) != nil && (!found || had != r.Events)
	})
	return nil
}

// Trails returns what each of the Runs has left for another to be held against;
// nil where the plan keeps none. It demands that they were not changed since.
func (s *Stored) Trails() ([]*sim.Trail, error) {
	f := s.reader()
	if err := s.verify(f.trails.name); err != nil {
		return nil, err
	}
	found := make(map[key]*sim.Trail)
	if err := f.scanTrails(func(k key, t *sim.Trail) { found[k] = t }); err != nil {
		return nil, err
	}
	trails := make([]*sim.Trail, len(s.Runs))
	for i, r := range s.Runs {
		trails[i] = found[keyOf(r)]
		if trails[i] == nil && s.Plan.Trail(r.Point, r.Replication) != nil {
			what := "has no event digests for " + s.RunName(i)
			if f.trails.torn {
				what = "is damaged: it cannot be read from the event digests of " + s.RunName(i) + " on"
			}
			return nil, fmt.Errorf("%s %s", filepath.Join(s.Dir, f.trails.name), what)
		}
	}
	return trails, nil
}
