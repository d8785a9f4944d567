package results

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"nines/experiments/run"
)

// coursesFile says how each load was served over time. A complete folder has it only if runs have
// collapsed. No verdict depends on it, so earlier versions may ignore it.
const coursesFile = "courses.csv"

func (c *columns) courseHeader() []string {
	return append(c.identity(), "load", "fulfilled", "faults", "crowded", "served/offered")
}

// courses are the rows of a run.
func (c *columns) courses(r run.Run) (rows [][]string) {
	for _, course := range r.Courses {
		parts := make([]byte, 0, 8*len(course.Parts))
		for _, p := range course.Parts {
			parts = strconv.AppendUint(append(parts, ' '), uint64(p.Served), 10)
			parts = strconv.AppendUint(append(parts, '/'), uint64(p.Offered), 10)
		}
		rows = append(rows, append(c.who(r), course.Load, strconv.FormatBool(course.Fulfilled),
			strconv.FormatUint(course.Faults, 16), strconv.FormatUint(course.Crowded, 16), string(parts[1:])))
	}
	return rows
}

// course adds what a row says to its run.
func (c *columns) course(r *run.Run, row []string) error {
	cells := row[2+len(c.axes):]
	fulfilled, err := strconv.ParseBool(cells[1])
	number := func(text string, base, bits int) uint64 {
		n, wrong := strconv.ParseUint(text, base, bits)
		err = errors.Join(err, wrong)
		return n
	}
	course := run.Course{Load: cells[0], Fulfilled: fulfilled, Faults: number(cells[2], 16, 64), Crowded: number(cells[3], 16, 64)}
	parts := strings.Fields(cells[4])
	if len(parts) != len(course.Parts) {
		return fmt.Errorf("a run's timeline has %d parts, not %d", len(course.Parts), len(parts))
	}
	for i, part := range parts {
		served, offered, _ := strings.Cut(part, "/")
		course.Parts[i] = run.Part{Served: uint16(number(served, 10, 16)), Offered: uint16(number(offered, 10, 16))}
	}
	if err == nil {
		r.Courses = append(r.Courses, course)
	}
	return err
}
