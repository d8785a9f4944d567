package results

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/sim/words"
)

// contents finds out what the folder has measured and drawn.
func (s *Stored) contents() (c decode.Contents, err error) {
	if s.header, _, err = headerAndValues(s.folder, "runs.csv", ""); err != nil {
		return c, err
	}
	if _, c.Series, err = headerAndValues(s.folder, "series.csv", "series"); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return c, err
	}
	for name := range s.Manifest.Files {
		c.TimelineFirst = c.TimelineFirst || strings.HasPrefix(name, PlotsDir+"/1-"+experiments.FigureTimeline)
	}
	c.TimelinesByDefault = s.Manifest.Format < formatPoints
	var all []string
	for _, heading := range s.header {
		if end := strings.LastIndexByte(heading, ')'); end > 0 {
			all = words.Once(all, heading[:end+1])
		}
	}
	c.Study = s.Manifest.Study
	c.Measures = func(p experiments.Point) []string {
		return slices.DeleteFunc(slices.Clone(all), func(text string) bool { return !s.summary.measures(p, text) })
	}
	return c, nil
}

// headerAndValues returns the header of a table, and the distinct values in one of its columns.
func headerAndValues(folder *os.Root, name, heading string) (header, values []string, err error) {
	file, err := open(folder, name)
	if err != nil {
		return nil, nil, err
	}
	defer file.Close()
	r := csv.NewReader(file)
	header, err = r.Read()
	seen := make(map[string]bool)
	for column := slices.Index(header, heading); column >= 0 && err == nil; {
		var row []string
		if row, err = r.Read(); err == nil && !seen[row[column]] {
			seen[row[column]], values = true, append(values, row[column])
		}
	}
	if err != nil && err != io.EOF {
		return nil, nil, fmt.Errorf("%s is damaged: %w", file.Name(), err)
	}
	return header, values, nil
}
