package dist

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/sim"
	"nines/sim/internal/table"
	"nines/sim/words"
)

const valuesMax = 1 << 20 // of a file that is not summarized

const aboutFiles = `To use only some rows, add where("column", "value") as a last parameter. A row must match every where(), and each may list several values, as in where("status", 200, 204). ` +
	`A column with a name such as "count" gives each row a weight; choose that column with weights("column"), or give all rows equal weight with weights(none). ` +
	"Cells may be separated by commas, semicolons, tabs or |, in UTF-8, UTF-16, GBK or Windows-1252. " +
	"Titles, comments (#), and totals below the table are ignored, and nines says so. " +
	`Numbers may have a unit, a decimal comma and thousands separators. If a number such as 1,234 is ambiguous, add decimal(".") or decimal(","). ` +
	"Files may have any size. A file of up to 1 MiB is stored with the scenario in the results. A larger file is " +
	"stored as a histogram of at most 4,096 values, which preserves the mean and the rare values."

var empiricalDescription = Description{
	Name: "empirical",
	Parameters: []Parameter{
		{Name: `"file.csv"`, Kind: Text, Meaning: "a table with one value in each row, a histogram, or a Gatling log"},
		{Name: `"column"`, Kind: Text, Meaning: `which column, by its heading or as "column 3"; not needed where there is only one`},
		{Name: "unit", Kind: Unit, Meaning: "the unit of numbers that have none, such as ms; not needed if the heading names it, as in rtt (ms)"},
	},
	Sentence: "Recorded values from a file. Each recorded sample is equally likely, and values between samples are never drawn. For " +
		"a histogram or a table of percentiles, a bucket is chosen by its weight, and the values are spread between its " +
		"bounds. The output of HdrHistogram, wrk2, vegeta and Prometheus needs no column name. " +
		`cumulative("column") names a column of percentiles or cumulative counts. ` +
		"Rows without a value, such as lost pings, are ignored. Negative times are ignored too, except for clock offsets. " + aboutFiles,
	Example: `empirical("latency.csv", "rtt", ms)`,
}

// Table names the values of a CSV file.
type Table struct {
	File   string   // what errors call it
	Column string   // by its heading; "" if there is only one
	Unit   string   // of bare numbers, such as "ms"; "" if the heading declares it, or there is none
	Failed string   // of lifetimes: the column that tells which of them are over
	Where  []Filter // a row must pass all of them

	// Decimal is the decimal mark, "." or ","; "" if the values show it.
	Decimal string

	weighting table.Weighting
	weights   string // their column
	reading   reading
}

// Filter selects the rows that have one of some values in a column.
type Filter struct {
	Column string
	Values []string
}

// String prints the distribution of a table as Parse reads it.
func (t Table) String() string {
	name := empiricalDescription.Name
	all := []string{strconv.Quote(t.File)}
	if t.Column != "" {
		all = append(all, strconv.Quote(t.Column))
	}
	if t.Unit != "" {
		all = append(all, t.Unit)
	}
	if t.Failed != "" {
		all = append(all, strconv.Quote(t.Failed))
		name = lifetimesDescription.Name
	}
	for _, f := range t.Where {
		text := "where(" + strconv.Quote(f.Column)
		for _, value := range f.Values {
			text += ", " + strconv.Quote(value)
		}
		all = append(all, text+")")
	}
	switch t.weighting {
	case table.Unweighted:
		all = append(all, "weights(none)")
	case table.Counts:
		all = append(all, "weights("+strconv.Quote(t.weights)+")")
	case table.Cumulative:
		all = append(all, "cumulative("+strconv.Quote(t.weights)+")")
	}
	if t.Decimal != "" {
		all = append(all, "decimal("+strconv.Quote(t.Decimal)+")")
	}
	return name + "(" + strings.Join(all, ", ") + ")"
}

type empirical struct {
	Table
	rows
	dimension Dimension
	values    []float64
	upTo      []int64 // by value: the rows up to and with it
	mean      float64
}

func (d *empirical) Sample(s *sim.Stream) float64 {
	row := s.Below(uint64(d.used()))
	if d.used() == int64(len(d.values)) {
		return d.values[row]
	}
	i, _ := slices.BinarySearch(d.upTo, int64(row)+1)
	return d.values[i]
}

func (d *empirical) Mean() float64 { return d.mean }

// Dimension tells what the samples measure.
func (d *empirical) Dimension() Dimension { return d.dimension }

// rows says what became of the rows of a file.
type rows struct {
	all, left int64    // that pass the filters, and of these without a value
	filtered  int64    // the others
	dropped   uint     // bits of each value, by a histogram
	negative  int64    // values that are left out
	firstLeft string   // the line and text of a row without a value, if they are known
	notes     []string // what else the reader has to say
	doubts    []string // those notes that are warnings
}

func (r rows) warnings() []string { return r.doubts }

// used returns how many rows give samples.
func (r *rows) used() int64 { return r.all - r.left - r.negative }

// remarks tell what was left out or changed.
func (r rows) remarks() (told []string) {
	told = slices.Clone(r.notes)
	if r.filtered > 0 {
		told = append(told, fmt.Sprintf("the filter selects %d of %s", r.all, words.Count(r.all+r.filtered, "row")))
	}
	if r.left > 0 {
		told = append(told, fmt.Sprintf("%d of %s %s no value and %s ignored", r.left, words.Count(r.all, "row"), words.Agree(r.left, "has", "have"), words.Agree(r.left, "is", "are"))+firstOf(r.firstLeft))
	}
	if r.dropped > 0 {
		told = append(told, fmt.Sprintf("%d values are kept as a histogram, each to within %.2g%%", r.all-r.left, math.Ldexp(100, int(r.dropped)-52)))
	}
	return told
}

// ReadCSV reads the values of an empirical distribution, at most 2^20: for more,
// see Summarize. Each is as likely as any other, and nothing is interpolated, so that
// two modes stay two modes and the mean is the recorded one. If the table names a
// column of what has failed, the values are lifetimes. A histogram or a table of
// percentiles is read by its weights.
//
// Each value is a duration with a unit (1.5ms), or a bare number whose unit
// the table or the heading declares as in "rtt (ms)", or else all are plain
// numbers. The heading is the row that has the columns; package nines/sim/internal/table lists the
// separators, encodings and forms of numbers, and which rows are left out.
// A cell without any digit ("lost", "-") is no value. Errors
// begin with name:line:column.
func ReadCSV(r io.Reader, from Table) (Distribution, error) {
	t := &sample{Table: from}
	if err := t.read(r, t.keep); err != nil {
		return nil, err
	}
	return t.distribution()
}

// distribution returns that of the values that were read.
func (t *sample) distribution() (Distribution, error) {
	if t.reading.delays && t.Failed == "" && t.dimension == Time {
		if err := t.dropNegative(); err != nil {
			return nil, err
		}
	}
	t.reading = reading{} // equal texts give equal distributions
	if t.Failed != "" {
		return newLifetimes(t)
	}
	d, rows := &empirical{Table: t.Table, rows: t.rows, dimension: t.dimension}, int64(0)
	for _, b := range t.bins {
		rows += b.rows
		d.values, d.upTo = append(d.values, b.value), append(d.upTo, rows)
		d.mean += float64(b.value * float64(b.rows))
	}
	d.mean /= float64(rows)
	return d, nil
}
