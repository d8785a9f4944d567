package cli

import (
	"bytes"
	"encoding/csv"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/course/grade"
	"nines/experiments/internal/platform/atomicfile"
	"nines/experiments/internal/platform/untrusted"
)

// gradesHeading begins a table of grades, also after a spreadsheet has saved it.
var gradesHeading = regexp.MustCompile(`^\x{feff}?"?file"?[,;\t]"?status\b`)

// spareHandIns keeps the table from replacing a student's file. An earlier table may lie among these.
func (g *grading) spareHandIns(paths []string) error {
	if gradesHeading.Match(beginningOf(g.output)) {
		return nil
	}
	return g.spareBelow(paths...)
}

// keep writes the table. That of a grading which was stopped replaces no earlier one.
func (g *grading) keep(all []graded, stopped bool) error {
	if g.output == "" {
		return nil
	}
	if info, err := os.Stat(g.output); stopped && err == nil && info.Mode().IsRegular() && info.Size() > 0 {
		g.printWarnings("grading was stopped, so " + untrusted.Path(g.output) + " stays as it was")
		return nil
	}
	if err := writeGrades(g.output, g.seed, all); err != nil {
		return notKept(err)
	}
	return nil
}

// writeGrades writes a row for each file, with a column for each goal. The byte order mark
// tells Excel that the file is in UTF-8.
func writeGrades(name string, seed uint64, all []graded) error {
	header := []string{"file", "status", "goals_met", "reasons", "changes", "seed", "digest"}
	fixed := len(header)
	if i := slices.IndexFunc(all, func(one graded) bool { return one.Goals != nil }); i >= 0 {
		for _, goal := range all[i].Goals {
			header = append(header, goal.Name())
		}
	}
	if slices.ContainsFunc(all, func(one graded) bool { return one.Remarks != nil }) {
		header = append(header, "remarks")
	}
	rows := [][]string{header}
	for _, one := range all {
		row := make([]string, len(header))
		copy(row, []string{one.File, one.Status, "", strings.Join(one.Reasons, " | "), strings.Join(one.Changes, " | "), strconv.FormatUint(seed, 10)})
		if one.Goals != nil {
			unmet := func(goal grade.Goal) bool { return goal.Status != "met" }
			// Without 0x, a spreadsheet would take 12e4… for a number.
			row[2], row[6] = strconv.Itoa(len(slices.DeleteFunc(slices.Clone(one.Goals), unmet))), "0x"+one.Digest.String()
		}
		for i, goal := range one.Goals {
			row[fixed+i] = goal.Status + ": " + goal.Found
		}
		if one.Remarks != nil {
			row[len(row)-1] = strings.Join(one.Remarks, " | ")
		}
		rows = append(rows, row)
	}
	text := bytes.NewBufferString("\ufeff")
	for _, row := range rows {
		for i := range row {
			row[i] = inert(row[i])
		}
	}
	if err := csv.NewWriter(text).WriteAll(rows); err != nil {
		return err
	}
	return atomicfile.Write(name, text.Bytes())
}

// formulaStart finds where a spreadsheet would begin a formula: at the start of a cell, or
// after a semicolon, at which it parts the cells in some countries. Package plots has the same pattern
// for the CSV of figures, and shares no internal package with this one.
var formulaStart = regexp.MustCompile(`(^|;)([\s"]*[=+\-@＝＋－＠])`)

// inert returns a cell that stays text, by the apostrophe that OWASP ASVS 1.2.10 asks for.
func inert(cell string) string { return formulaStart.ReplaceAllString(cell, "$1'$2") }
