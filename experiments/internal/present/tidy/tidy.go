package tidy

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"math"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/report"
	"nines/experiments/stats"
)

// File is the name of the table in a results folder.
const File = "points.csv"

// Values of the column unit. A measure that counts something has the name of that instead.
const (
	Fraction     = "fraction"
	Seconds      = "s"
	SecondsAYear = "s/year"
	PerYear      = "1/year"
	Number       = "number"
)

// NoEstimate begins the note of each row that has no value.
const NoEstimate = "no estimate: "

// Point is a configuration with its rows.
type Point struct {
	Variant     string
	Coordinates report.Coordinates
	Rows        []Row
}

// Row is one measure of a configuration. NaN stands for a number that it lacks.
type Row struct {
	Measure          string
	Value, Low, High float64
	Unit             string
	N                int64   // the sample size
	Reference        float64 // what a formula predicts
	Note             string
}

// Table returns the file for the configurations of a study, which are in the study's order.
func Table(study []experiments.Axis, points []Point) []byte {
	header := []string{"configuration", "variant"}
	var readings []axes.Reading
	for _, a := range study {
		// R's read.csv would change a suffix with a space or a hyphen.
		header, readings = append(header, a.Path, a.Path+"_text"), append(readings, axes.Read(a))
	}
	records := [][]string{append(header, "measure", "value", "low", "high", "unit", "n", "reference", "note")}
	for i, p := range points {
		for _, r := range p.Rows {
			record := []string{strconv.Itoa(i + 1), p.Variant}
			for k, a := range study {
				text := p.Coordinates[a.Path]
				record = append(record, axisCell(readings[k], text), text)
			}
			records = append(records, append(record,
				r.Measure, cell(r.Value), cell(r.Low), cell(r.High), r.Unit, strconv.FormatInt(r.N, 10), cell(r.Reference), r.Note))
		}
	}
	var b bytes.Buffer
	_ = csv.NewWriter(&b).WriteAll(records) // a buffer does not fail
	return b.Bytes()
}

// axisCell returns the value of an axis as a number, if all its values are numbers.
func axisCell(r axes.Reading, text string) string {
	switch {
	case r.Dimension == axes.Categories:
		return text
	case r.AreMeans: // their last digits differ between processors
		return cell(stats.Round(r.InBaseUnit(text)))
	}
	return cell(r.InBaseUnit(text))
}

// cell prints a number without the noise that a conversion leaves in its last bits.
func cell(x float64) string {
	const digits = 15
	if math.IsNaN(x) || math.IsInf(x, 0) {
		return ""
	}
	return strconv.FormatFloat(cmp.Or(x, 0), 'g', digits, 64) // Or turns -0 into 0
}
