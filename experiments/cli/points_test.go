package cli_test

import (
	"encoding/csv"
	"math"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments/cli"
	"nines/experiments/internal/present/tidy"
	"nines/experiments/results"
	"nines/experiments/systems"
	"nines/experiments/year"
)

// tidyRows returns the cells of points.csv by their column, for each "CONFIGURATION MEASURE".
func tidyRows(t *testing.T, table string) map[string]map[string]string {
	records, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	rows := make(map[string]map[string]string)
	for _, record := range records[1:] {
		row := make(map[string]string)
		for i, heading := range records[0] {
			row[heading] = record[i]
		}
		rows[row["configuration"]+" "+row["measure"]] = row
	}
	return rows
}

// hasNumbers demands the value and the interval of a row. An empty text stands for an empty cell.
func hasNumbers(t *testing.T, row map[string]string, factor, tolerance float64, want ...string) {
	t.Helper()
	for i, column := range []string{"value", "low", "high"} {
		got, err := strconv.ParseFloat(row[column], 64)
		number, _ := strconv.ParseFloat(want[i], 64)
		if (err != nil) != (want[i] == "") || math.Abs(got-factor*number) > tolerance*math.Abs(got) {
			t.Errorf("%s of %v: want %s times %g", column, row, want[i], factor)
		}
	}
}

// The table of any folder, also of one that has none, has all numbers of its summary and no others.
func TestPointsAreThoseOfTheSummary(t *testing.T) {
	eachFrozenRun(t, func(t *testing.T, _, dir string) {
		stored, err := results.Read(dir, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		table, summary := tidy.OfRuns(stored.Result()), fromJSON[storedAnswer](t, textOf(t, dir, "summary.json"))
		if _, has := stored.Manifest.Files[tidy.File]; has && !holdsColumns(table, []byte(textOf(t, dir, tidy.File))) {
			t.Errorf("the table differs from the stored one:\n%s", table)
		}
		rows, count := tidyRows(t, string(table)), 0
		for i, p := range slices.Concat(summary.Variants, summary.Points) {
			for _, v := range p.Verdicts {
				p.Metrics[v.Check] = v.Share
			}
			for measure, want := range p.Metrics {
				row := rows[strconv.Itoa(i+1)+" "+measure]
				hasNumbers(t, row, 1, 0, string(want.Value), string(want.Low), string(want.High))
				if row["n"] != string(want.N) || (row["value"] == "") != strings.HasPrefix(row["note"], tidy.NoEstimate) {
					t.Errorf("%v: want n = %s, and a note where the value is empty", row, want.N)
				}
				count++
			}
		}
		if len(rows) != count {
			t.Errorf("%d rows, want %d", len(rows), count)
		}
	})
}

func TestPointsAreThoseOfTheCurves(t *testing.T) {
	frozen, fresh := filepath.Join(thawRuns(t, "format-6"), "own-axes-years"), filepath.Join(t.TempDir(), "out")
	out, _ := endsWith(t, cli.Met, systems.Builtin(), "explain", frozen)
	mentions(t, "explain", out, []string{"10 days 2,182", "20 s 11", "plain 3.6"})

	endsWith(t, cli.Met, systems.Builtin(), "sweep", filepath.Join(frozen, "scenario.yaml"), "--year", "--budget", "400ms", "-o", fresh)
	curves := fromJSON[struct {
		Points []struct{ Availability, BadMinutes storedNumber }
	}](t, textOf(t, fresh, "curves.json"))
	rows := tidyRows(t, textOf(t, fresh, tidy.File))
	for i, p := range curves.Points {
		has := func(measure string, factor, tolerance float64, want storedNumber) {
			hasNumbers(t, rows[strconv.Itoa(i+1)+" "+measure], factor, tolerance, string(want.Value), string(want.Low), string(want.High))
		}
		has("availability", 1, 1e-15, p.Availability)
		has("downtime", 60, 1e-14, p.BadMinutes)
		has("unavailability", 1.0/year.Minutes, 1e-8, p.BadMinutes)
	}
	if row := rows["1 downtime"]; len(curves.Points) != 6 || row["faults.wear.life"] != "864000" || row["systems.web.check.interval"] != "" {
		t.Errorf("%d configurations, and the first has %v", len(curves.Points), row)
	}
}
