package validate_test

import (
	"bytes"
	"errors"
	"math"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/stats"
	"nines/experiments/systems"
	"nines/experiments/validate"
	"nines/sim"
	"nines/sim/tier"
)

// Every shipped table is right, has a lesson and mutants, and something to be
// held against in each row.
func TestShippedTables(t *testing.T) {
	for _, name := range systems.Builtin().Shipped(experiments.References) {
		table := shippedTable(t, name)
		if table.File.Title == "" || table.File.Lesson == "" || len(table.File.Mutants) == 0 {
			t.Errorf("%s needs a title, a lesson and a mutant", name)
		}
		for _, v := range table.File.Variants {
			if len(v.Closed()) == 0 {
				t.Errorf("%s/%s has nothing to be held against", name, v.Name)
			}
			for _, c := range v.Closed() {
				if c.TooShort(v.Window) {
					t.Errorf("%s/%s is too short for %s, which takes %v to settle", name, v.Name, c.Measure, c.Settling)
				}
			}
		}
	}
}

// A closed form that a system knows by itself must give what the books print,
// unless it is that of a limit, and says with its tolerance how near that is.
func TestClosedFormsAreThoseOfTheReferences(t *testing.T) {
	for _, name := range systems.Builtin().Shipped(experiments.References) {
		table := shippedTable(t, name)
		for _, v := range table.File.Variants {
			for _, closed := range v.Closed() {
				for _, printed := range v.References {
					near := max(closed.Tolerance, printed.Tolerance/5)
					if closed.Measure == printed.Measure && math.Abs(closed.Expected-printed.Expected) > near {
						t.Errorf("%s/%s: %s is %v by the closed form, %v by %s", name, v.Name, closed.Measure, closed.Expected, printed.Expected, printed.Source)
					}
				}
			}
		}
	}
}

// Whoever changes a parameter of a table need not know what comes out.
func TestExpectedValuesFollowTheParameters(t *testing.T) {
	const second, hour = 1e9, 3600e9
	for _, c := range []struct {
		table, measure string
		settings       []string // of its first row
		want           float64
	}{
		{"majority", "yield(probe)", []string{"systems.store.replicas.A=7", "faults.wear.life=exponential(19h)"}, 0.9998064},
		{"queues", "sojourn(pool)", []string{"systems.pool.cores=4", "load.users.open=2.8/s"}, 1.357212 * second},
		{"queues", "sojourn(pool)", []string{"systems.pool={cores: 1, service: \"gamma(4, 200ms)\"}", "load.users.open=1/s"}, 2.8 * second},
		{"dns-failover", "rto(users, crash)", []string{"systems.store.route.ttl=30s"}, 90.01 * second},
		{"mttdl", "mtbf(loss)", []string{"systems.array.disks=12"}, 68_234.09 * hour},
		{"mttdl", "mtbf(loss)", []string{"faults.wear.repair.time=exponential(10h)"}, 8_239.09 * hour},
		{"skew", "stale(probe)", []string{"load.probe.script=[{at: 1s, site: A, write: 0}, {at: 3s, site: B, write: 0}]"}, 0.0786496},
		{"partition", "yield(left+right)", []string{"measure={from: 20s, to: 100s}"}, 0.8},
		{"bulkhead", "succeeded(users)", []string{"load.users.bulkhead=10", "systems.dependency.service=200ms"}, 0.9991896},
	} {
		raw, _ := systems.Builtin().Open(experiments.References, c.table)
		f, err := decode.File(c.table, raw, c.settings, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		i := slices.IndexFunc(f.Variants[0].References, func(r experiments.Closed) bool { return r.Measure == c.measure })
		if got := f.Variants[0].References[i].Expected; math.Abs(got/c.want-1) > 1e-6 {
			t.Errorf("%s with %v: %s is %v, want %v", c.table, c.settings, c.measure, got, c.want)
		}
	}
}

// fast are rows that take no time, and notice their mutants.
var fast = []string{"messages/one-phase-of3", "messages/two-phases-of5", "skew/sigma", "rowa/read-one-of3-p50"}

func TestFastRowsAgreeAndNotice(t *testing.T) {
	tier.Middle(t)
	rows, err := validate.Check(tables(t, fast...), validate.Options{Seed: 1, Mutants: true})
	if err != nil {
		t.Fatal(err)
	}
	if len(rows) != len(fast) {
		t.Fatalf("%d rows were checked", len(rows))
	}
	for i := range rows {
		r := &rows[i]
		for _, c := range r.Claims {
			expected, simulated := c.Texts()
			t.Logf("%v: %s: expected %s, simulated %s; %s", r, c.Measure, expected, simulated, r.Noticed())
		}
		if r.Verdict() != stats.Agrees || r.Survives() {
			t.Errorf("%v %v, and %s", r, r.Verdict(), r.Noticed())
		}
	}
}

// The whole evidence takes minutes: the command line runs it.
func TestAllRows(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("takes minutes: set NINES_LONG=1")
	}
	for _, name := range systems.Builtin().Shipped(experiments.References) {
		file := shippedTable(t, name).File
		for _, s := range file.Variants {
			t.Run(path.Join(name, s.Name), func(t *testing.T) {
				focus.Scenarios(t, s)
				table := &validate.Table{Name: name, File: file, Only: []string{s.Name}}
				rows, err := validate.Check([]*validate.Table{table}, validate.Options{Seed: 1, Mutants: true}.UntilNoticed())
				if err != nil {
					t.Fatal(err)
				}
				if r := &rows[0]; r.Verdict() != stats.Agrees || r.Survives() {
					t.Errorf("%v %v, and %s", r, r.Verdict(), r.Noticed())
				}
			})
		}
	}
}

func TestMutantsEndWithTheFirstThatIsNoticed(t *testing.T) {
	const idle, harmful = "{load.users.deadline: 2s}", "{systems.store.protocol: abd}"
	for _, c := range []struct {
		a, b     string
		tried    int
		survives bool
	}{
		{harmful, idle, 1, false},
		{idle, harmful, 2, false},
		{idle, idle, 2, true},
	} {
		table := cost(t, "expected: 4, tolerance: 0, source: x", "a: "+c.a+", b: "+c.b)
		rows, err := validate.Check(table, validate.Options{Mutants: true}.UntilNoticed())
		if err != nil {
			t.Fatal(err)
		}
		if r := rows[0]; len(r.Mutants) != c.tried || r.Survives() != c.survives {
			t.Errorf("%+v: %d were tried, and %s", c, len(r.Mutants), r.Noticed())
		}
	}
}

// tables finds tables and rows by their names.
func tables(t *testing.T, names ...string) (all []*validate.Table) {
	t.Helper()
	for _, name := range names {
		of, row, isRow := strings.Cut(name, "/")
		table, err := validate.Shipped(of, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		if isRow && !slices.Contains(table.Rows(), row) {
			t.Fatalf("%s has the rows %v", of, table.Rows())
		}
		if isRow {
			table.Only = []string{row}
		}
		all = append(all, table)
	}
	return all
}

// cost is a scenario whose answer is 4, and says so or something else.
func cost(t *testing.T, reference, mutant string) []*validate.Table {
	t.Helper()
	text := `
systems: {store: {kind: register, protocol: lww, replicas: 3}}
load:    {users: {calls: store, open: 20/s}}
measure: {to: 5s, report: ["messages(users, query+report)"]}
reference: [{measure: "messages(users, store+stored+query+report)", ` + reference + `}]
mutant: {` + mutant + `}
study: {replications: 3}
`
	file, err := decode.File("cost", []byte(text), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	return []*validate.Table{{Name: "cost", File: file}}
}

// What is wrong is called so, and a mutant that changes nothing survives. Three
// replications decide nothing, so that there are more.
func TestWrongReferencesAndIdleMutantsAreFound(t *testing.T) {
	for _, c := range []struct {
		reference, mutant string
		verdict           stats.Agreement
		survives          bool
	}{
		{"expected: 4, tolerance: 0, source: x", "a: {systems.store.protocol: abd}", stats.Agrees, false},
		{"expected: 4.5, tolerance: 0.4, source: x", "a: {systems.store.protocol: abd}", stats.Differs, false},
		{"expected: 4, tolerance: 0, source: x", "a: {load.users.deadline: 2s}", stats.Agrees, true},
		{"expected: 4, tolerance: 0, source: x", "", stats.Agrees, true},
	} {
		rows, err := validate.Check(cost(t, c.reference, c.mutant), validate.Options{Mutants: true})
		if err != nil {
			t.Fatal(err)
		}
		r := rows[0]
		if r.Replications != 10 || r.Verdict() != c.verdict || r.Survives() != c.survives {
			t.Errorf("%s, {%s}: %v after %d replications, and %s", c.reference, c.mutant, r.Verdict(), r.Replications, r.Noticed())
		}
	}
}

// A row that says nothing, or of which no run has a value, is undecided.
func TestNothingToHoldAgainstDecidesNothing(t *testing.T) {
	if verdict := new(validate.Row).Verdict(); verdict != stats.Undecided {
		t.Errorf("a row without a claim %v", verdict)
	}
	silent := cost(t, "expected: 4, tolerance: 0, source: x", "")
	silent[0].File.Variants[0].Loads[0].From = silent[0].File.Variants[0].Window.To - 1
	rows, err := validate.Check(silent, validate.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if _, simulated := rows[0].Claims[0].Texts(); rows[0].Verdict() != stats.Undecided || simulated != "no value" {
		t.Errorf("a load that asks nothing %v with %s", rows[0].Verdict(), simulated)
	}
}

// The number of workers changes no byte.
func TestWorkersChangeNothing(t *testing.T) {
	var documents [2]validate.Document
	for i, workers := range []int64{1, 3} {
		rows, err := validate.Check(tables(t, "messages/one-phase-of3"), validate.Options{Seed: 7, Workers: workers})
		if err != nil {
			t.Fatal(err)
		}
		documents[i] = *validate.NewDocument(rows, 7, "")
	}
	if a, b := documents[0].Rows[0], documents[1].Rows[0]; a.Digest != b.Digest || a.Claims[0] != b.Claims[0] {
		t.Errorf("one worker gives %+v, three give %+v", a, b)
	}
}

func TestInterruption(t *testing.T) {
	_, err := validate.Check(tables(t, "messages"), validate.Options{Interrupted: func() bool { return true }})
	if !errors.Is(err, sim.ErrInterrupted) {
		t.Errorf("the error is %v", err)
	}
}

// The page holds what a reader must see.
func TestPage(t *testing.T) {
	rows, err := validate.Check(cost(t, "expected: 4, tolerance: 0, source: a book", "a: {systems.store.protocol: abd}"), validate.Options{Mutants: true})
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	if err := validate.WritePage(&b, rows, validate.Origin{Seed: 3, Again: "nines validate cost", Tool: "nines"}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"agrees; detects a", "4 in all 10 runs", "a book", "nines validate cost", "1 met"} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}

var decoded sync.Map // of shipped tables by name, because decoding all of them takes seconds

// shippedTable returns a table that the test must not change.
func shippedTable(t *testing.T, name string) *validate.Table {
	t.Helper()
	if table, ok := decoded.Load(name); ok {
		return table.(*validate.Table)
	}
	table, err := validate.Shipped(name, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	decoded.Store(name, table)
	return table
}
