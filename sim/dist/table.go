package dist

import (
	"fmt"
	"io"
	"slices"

	"nines/sim/internal/table"
)

// sample is the values of a table.
type sample struct {
	Table
	rows
	dimension     Dimension
	bins          []bin
	firstNegative string // its line and text, if they are known
}

// reading is what a Parser asks of a table besides what its text says.
type reading struct{ timed, lenient, delays bool }

// read hands the values of a file to take, and counts its rows.
func (t *sample) read(r io.Reader, take func(bin) error) error {
	q := table.Query{
		File: t.File, Column: t.Column, Unit: t.Unit, Failed: t.Failed,
		Decimal: t.Decimal, Timed: t.reading.timed || t.Failed != "", Lenient: t.reading.lenient,
		Weighting: t.weighting, Weights: t.weights, Where: t.filters(),
	}
	total := int64(0)
	result, err := table.Read(r, q, func(v table.Value) error {
		b := bin{value: v.Number, rows: Saturate(v.Weight)}
		if total += b.rows; v.Failed {
			b.failed = b.rows
		}
		return take(b)
	})
	t.rows = rows{all: result.Values + result.Lost, left: result.Lost, filtered: result.Filtered, firstLeft: result.FirstLost, notes: result.Remarks, doubts: result.Warnings}
	if result.Weighted { // from here on, it stands for a table in which the rows are repeated
		t.rows = rows{all: total, notes: t.remarks(), doubts: t.doubts}
	}
	if t.dimension, t.firstNegative = Number, result.FirstNegative; result.Durations {
		t.dimension = Time
	}
	return err
}

// keep adds the value of a row.
func (t *sample) keep(b bin) error {
	if len(t.bins) == valuesMax {
		return fmt.Errorf("more than %d values", valuesMax)
	}
	t.bins = append(t.bins, b)
	return nil
}

// dropNegative leaves out times below zero: tools write -1 for a request that got no answer.
func (t *sample) dropNegative() error {
	values, negative := t.all-t.left, int64(0)
	t.bins = slices.DeleteFunc(t.bins, func(b bin) bool {
		if b.value < 0 {
			negative += b.rows
		}
		return b.value < 0
	})
	if negative == values {
		return fmt.Errorf("%s: all times are negative%s: a delay must be 0s or more", t.File, firstOf(t.firstNegative))
	}
	if t.negative = negative; negative > 0 {
		t.notes = append(t.notes, fmt.Sprintf("ignored as negative: %d of %d times%s", negative, values, firstOf(t.firstNegative)))
	}
	return nil
}

// firstOf gives a remark its example, if there is one.
func firstOf(line string) string {
	if line == "" {
		return ""
	}
	return " (see " + line + ")"
}
