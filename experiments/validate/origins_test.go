package validate_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/experiments/validate"
	"nines/sim/tier"
	"nines/sim/words"
)

// shipped keeps the rows, because decoding every table with its mutants is slow.
var shipped []validate.Row

// shippedRows returns all rows with their claims, without running them.
func shippedRows(t *testing.T) []validate.Row {
	if shipped != nil {
		return shipped
	}
	for _, name := range systems.Builtin().Shipped(experiments.References) {
		table := shippedTable(t, name)
		for _, v := range table.File.Variants {
			row := validate.Row{Table: table.Name, Name: v.Name}
			for _, c := range v.Closed() {
				claim := validate.Claim{Closed: c}
				claim.Metric.Expression = v.Measures[slices.IndexFunc(v.Measures, func(e experiments.Expression) bool { return e.Text == c.Measure })]
				row.Claims = append(row.Claims, claim)
			}
			shipped = append(shipped, row)
		}
	}
	return shipped
}

func TestEveryShippedValueHasAnOrigin(t *testing.T) {
	tier.Middle(t)
	for _, row := range shippedRows(t) {
		for _, c := range row.Claims {
			if c.Origin == "" {
				t.Errorf("%v: %s needs origin or fitted", &row, c.Measure)
			}
		}
	}
}

func TestManualCountsTheOrigins(t *testing.T) {
	tier.Middle(t)
	manual, err := os.ReadFile("../../docs/evidence/validation.md")
	if err != nil {
		t.Fatal(err)
	}
	d, names := validate.NewDocument(shippedRows(t), 1, ""), map[string][]string{}
	for _, row := range d.Rows {
		names[row.Origin] = words.Once(names[row.Origin], row.Table)
	}
	names["closed-form"] = []string{"all other rows"}
	for origin, tables := range names {
		slices.Sort(tables)
		line := fmt.Sprintf("| `%s` | %d | %s |", origin, d.Origins[origin].Undecided, strings.Join(tables, ", "))
		if !strings.Contains(string(manual), line) {
			t.Errorf("docs/evidence/validation.md lacks %s", line)
		}
	}
}

func TestWrongOriginsAreRefused(t *testing.T) {
	for keys, want := range map[string]string{
		"origin: publshed":                    "published",
		"origin: fitted":                      "does not say what was fitted",
		"fitted: false":                       "does not say what was fitted",
		"origin: published, fitted: the load": "exclude each other",
	} {
		text := "systems: {s: {kind: service}}\nload: {u: {calls: s, open: 1/s}}\nmeasure: {to: 1s}\n" +
			"reference: [{measure: yield(u), expected: 100%, tolerance: 0, source: x, " + keys + "}]"
		if _, err := decode.File("a.yaml", []byte(text), nil, systems.Builtin()); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s gives %v", keys, err)
		}
	}
}

// A fit shows even behind another claim about the same measure.
func TestFittedRowsAreCountedApart(t *testing.T) {
	const four = "expected: 4, tolerance: 0, source: a book"
	rows, err := validate.Check(slices.Concat(
		cost(t, four, ""), cost(t, four+", origin: published", ""),
		cost(t, four+`, origin: measured}, {measure: "messages(users, store+stored+query+report)", fitted: the replicas, `+four, ""),
		cost(t, "expected: 5, tolerance: 0, source: x, fitted: the load", ""),
	), validate.Options{})
	if err != nil {
		t.Fatal(err)
	}
	d := validate.NewDocument(rows, 0, "")
	if d.Tally.Agree != 3 || d.Origins["fitted"] != (validate.Tally{Agree: 1, Differ: 1}) || d.Rows[0].Origin != "unstated" || d.Rows[2].Claims[1].Fitted != "the replicas" {
		t.Errorf("%+v", d)
	}
	var page strings.Builder
	if err := validate.WritePage(&page, rows, validate.Origin{}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"2 of 2 rows agree. By origin: 1 published, 1 not stated.", "1 of 2 fitted rows agrees, 1 differs", "published: a book", "fitted (the replicas): a book"} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}
