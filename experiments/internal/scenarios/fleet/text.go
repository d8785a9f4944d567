package fleet

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// A results folder stores the text of a fit in place of a large log, so later releases must read it:
//
//	log: 400 machines, 584 outages, 349d
//	whole: 493d 5.69d 11.7d 2.5%
//	half: 610d 6.02d 12.1d 2.9%
//	half: 380d 5.44d 0s 0%
//	overlap: 0.71 0.23 0.047 …
//	may be chance
//
// A model is its life, repair, time between shocks and share hit.

const (
	logLine     = "log: %d machines, %d outages, %s"
	chanceLine  = "may be chance"
	shareDigits = 4 // of an overlap
)

// String returns the text that Parse reads.
func (f *Fit) String() string {
	lines := []string{fmt.Sprintf(logLine, f.Machines, f.Outages, f.Length), "whole: " + f.Whole.text()}
	for _, half := range f.Halves {
		lines = append(lines, "half: "+half.text())
	}
	if f.overlap != nil {
		line := "overlap:"
		for _, share := range f.overlap {
			line += " " + strconv.FormatFloat(share+0, 'g', shareDigits, 64)
		}
		lines = append(lines, line)
	}
	if f.MayBeChance {
		lines = append(lines, chanceLine)
	}
	return strings.Join(lines, "\n") + "\n"
}

func (m Model) text() string { return fmt.Sprint(m.Life, " ", m.Repair, " ", m.Every, " ", m.Hits) }

// Parse reads the text of a fit.
func Parse(text string) (*Fit, error) {
	f := new(Fit)
	for line := range strings.Lines(strings.TrimSpace(text)) {
		if err := f.parseLine(strings.TrimSpace(line)); err != nil {
			return nil, fmt.Errorf("the stored fit is damaged: %w", err)
		}
	}
	hasHalves := len(f.Halves) == 2
	if f.Machines < 1 || !f.Whole.Fails() || f.Halves != nil && !hasHalves || f.overlap.size() > groupMax {
		return nil, errors.New("the stored fit is damaged: it is incomplete")
	}
	return f, nil
}

func (f *Fit) parseLine(line string) (err error) {
	switch key, values, _ := strings.Cut(line, ": "); key {
	case "log":
		var length string
		_, err = fmt.Sscanf(line, logLine, &f.Machines, &f.Outages, &length)
		if err == nil {
			f.Length, err = parseSeconds(length)
		}
	case "whole":
		f.Whole, err = parseModel(values)
	case "half":
		var half Model
		half, err = parseModel(values)
		f.Halves = append(f.Halves, half)
	case "overlap":
		for text := range strings.FieldsSeq(values) {
			share, wrong := parseNumber(text)
			f.overlap, err = append(f.overlap, share), cmp.Or(err, wrong)
		}
	case chanceLine:
		f.MayBeChance = true
	default:
		err = fmt.Errorf("unknown line %.40q", line)
	}
	return err
}

func parseModel(text string) (Model, error) {
	fields := strings.Fields(text)
	if len(fields) != 4 {
		return Model{}, fmt.Errorf("%.40q is not three times and a share", text)
	}
	life, errLife := parseSeconds(fields[0])
	repair, errRepair := parseSeconds(fields[1])
	every, errEvery := parseSeconds(fields[2])
	percent, errHits := parseNumber(strings.TrimSuffix(fields[3], "%"))
	m := Model{life, repair, every, Share(percent / 100)}
	// Rounding may have added a little to the most shocks that a fit has.
	isValid := m.Hits <= 1 && m.Fails() == (repair > 0) && (!m.HasShock() || repair/every <= shocksMax+1)
	err := cmp.Or(errLife, errRepair, errEvery, errHits)
	if err == nil && !isValid {
		err = fmt.Errorf("%.40q is not a possible model", text)
	}
	return m, err
}
