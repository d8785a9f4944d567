package decode_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/param"
	"nines/experiments/systems"
)

const recordedStore = `sites: {a: 1, b: 1, c: 1}
systems: {db: {kind: register}, array: {kind: raid, fidelity: counters, level: 6, disks: 6}}
load: {users: {calls: db, open: 1/s}}
measure: {to: 1m}
faults:
  wear: `

// tenMachines is a log of 100 days. Each machine is down for four hours by itself in each half, and in
// the second half all are down together once. Each row ends with a note.
func tenMachines(note string) string {
	log := "machine,down (h),up (h),note\n"
	for m := range 10 {
		for _, at := range []int{24 * m, 1800, 2396 - 24*m} {
			log += fmt.Sprintf("m%d,%d,%d,%s\n", m, at, at+4, note)
		}
	}
	return log
}

func withRecords(log, fault string, settings ...string) (*experiments.File, error) {
	folder := fstest.MapFS{"log.csv": {Data: []byte(log)}}
	return decode.FileIn(folder, "s.yaml", []byte(recordedStore+fault), settings, systems.Builtin())
}

func faultsOf(s *experiments.Scenario) string {
	var all []string
	for _, f := range s.Faults {
		all = append(all, f.Name+": "+f.String())
	}
	return strings.Join(all, "\n")
}

func TestRecordsStandForOrdinaryFaults(t *testing.T) {
	const (
		life  = "life: exponential(29.7d), repair: exponential(2.28h)}"
		shock = "hits: 81%, every: exponential(67d), repair: exponential(2.28h)}"
	)
	for each, all := range map[string]string{
		"crash: each(db)": "crash: db", "fail: each(disk)": "fail: disk", "crash: each-site()": "crash: each-site()",
		"slow: each(a+b), factor: 3": "slow: a+b, factor: 3", "partition: [each(db)]": "partition: [db]",
	} {
		fitted, err := withRecords("", "{"+each+", records: lanl-2}")
		if err != nil {
			t.Fatal(err)
		}
		written, err := withRecords("", "{"+each+", "+life+"\n  wear-shock: {"+all+", "+shock)
		if err != nil {
			t.Fatal(err)
		}
		if got, want := faultsOf(fitted.Variants[0]), faultsOf(written.Variants[0]); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	}
}

func TestAStoredScenarioNeedsNoLog(t *testing.T) {
	const fault = "{crash: each(db), records: {file: log.csv, fleet: 10}}\nstudy: {axes: {faults.wear.records.longest: [1h, 1d]}}"
	for _, note := range []string{"x", strings.Repeat("x", 40_000)} {
		original, err := withRecords(tenMachines(note), fault)
		if err != nil {
			t.Fatal(err)
		}
		text := document.Print(original.Tree)
		stored, err := decode.File("scenario.yaml", text, nil, systems.Builtin())
		if err != nil || len(text) > 10_000 || document.Hash(stored.Tree) != document.Hash(original.Tree) {
			t.Fatalf("a scenario of %d bytes is read again with %v", len(text), err)
		}
		for i, repair := range []string{"exponential(1h)", "exponential(4h)"} {
			s := stored.Points[i].Scenario
			if got := faultsOf(s); got != faultsOf(original.Points[i].Scenario) || strings.Count(got, repair) != 2 {
				t.Errorf("point %d has %s", i, got)
			}
			for half, faults := range []int{1, 2} { // only the second half has a shock
				again, err := s.Halves[half]()
				if err != nil || len(again.Faults) != faults {
					t.Errorf("half %d of point %d: %v", half+1, i, err)
				}
			}
		}
	}
}

func TestLongestCanBeSetOnAPublishedFleet(t *testing.T) {
	for _, setting := range []string{"faults.wear.records.longest=1h", "faults.wear={records: {longest: 60m}}"} {
		file, err := withRecords("", "{crash: each(db), records: gpu-2024}", setting)
		if err != nil || file.Variants[0].Faults[0].Mend.Mean() != float64(51*time.Minute+42*time.Second) {
			t.Errorf("%s: %v", setting, err)
		}
	}
}

func TestAFitSaysWhyToDoubtIt(t *testing.T) {
	const head = "machine,down (h),up (h)\n"
	for name, c := range map[string]struct {
		log, fleet string
		want       []caveat.Code
	}{
		"a clear shock":  {tenMachines(""), "10", []caveat.Code{caveat.Fitted, caveat.FitAndLog}},
		"no overlap":     {head + "a,0,4\nb,996,1000\n", "10", []caveat.Code{caveat.FittedAlone}},
		"one overlap":    {head + "a,0,40\nb,20,60\nc,960,1000\n", "3", []caveat.Code{caveat.Fitted, caveat.FitAndLog, caveat.ChanceShock}},
		"a fleet of two": {head + "a,0,1\nb,0,1\na,999,1000\n", "2", []caveat.Code{caveat.Fitted, caveat.SmallFleet}},
	} {
		file, err := withRecords(c.log, "{crash: each(db), records: {file: log.csv, fleet: "+c.fleet+"}}")
		if err != nil {
			t.Fatal(err)
		}
		var got []caveat.Code
		for _, one := range judge.Fits(file.Variants[0]) {
			got = append(got, one.Code)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, judge.Fits(file.Variants[0]).Strings(), c.want)
		}
	}
}

func TestWrongRecordsGetOneError(t *testing.T) {
	for fault, want := range map[string]string{
		"crash: db, records: lanl-2":                                                   "needs each()",
		"crash: each(dbb), records: lanl-2":                                            `"dbb"`,
		"crash: each(random(2)), records: lanl-2":                                      "random(2)",
		"rot: each(db), records: lanl-2":                                               "does not apply to rot",
		"crsh: each(db), records: lanl-2":                                              "crash",
		"crash: each(db), records: lanl-2, mttr: 1h":                                   `"records" and "mttr" exclude`,
		"crash: each(db), records: lanl-2, hits: 5%":                                   `"records" and "hits" exclude`,
		"crash: each(db), records: gpu-2023":                                           "gpu-2024",
		"crash: each(db), records: log.csv":                                            "file: outages.csv",
		"crash: each(db), records: [lanl-2]":                                           "a list",
		"crash: each(db), records: {fleet: lanl-2, longest: 1h}":                       `remove "longest"`,
		"crash: each(db), records: {fleet: gpu-2024, longest: 2h}":                     "write longest: 1h",
		"crash: each(db), records: {fleet: gpu-2024, from: 2h}":                        `"from"`,
		"crash: each(db), records: {file: log.csv}":                                    "size of the fleet",
		"crash: each(db), records: {fleet: 10}":                                        `"file"`,
		"crash: each(db), records: {file: none.csv, fleet: 10}":                        "does not exist",
		"crash: each(db), records: {file: log.csv, fleet: 10, longest: 0s}":            "1s",
		"crash: each(db), records: {file: log.csv, fleet: 10}":                         "nothing to fit",
		"crash: each(db), records: lanl-2}\n  wear-shock: {crash: db, at: 1s, for: 1s": "name of the shock",
	} {
		_, err := withRecords("machine,down (h),up (h)\na,5,5\nb,9,9\n", "{"+fault+"}")
		all, ok := errors.AsType[*document.Errors](err)
		if !ok || len(all.List) != 1 || all.List[0].Line < 6 || !strings.Contains(all.List[0].Message+all.List[0].Hint, want) {
			t.Errorf("%s: got %v, want %s", fault, err, want)
		}
	}
}

func TestOnlyAShockThatExistsCanBeNamed(t *testing.T) {
	const fault = "{crash: each(db), records: {file: log.csv, fleet: 10}}\n  after: {pause: db, follows: wear-shock, for: 1s}"
	if _, err := withRecords(tenMachines(""), fault); err != nil {
		t.Error(err)
	}
	_, err := withRecords("machine,down (h),up (h)\na,0,4\nb,996,1000\n", fault)
	if err == nil || !strings.Contains(err.Error(), `"wear-shock"`) {
		t.Errorf("a log without a shock gives %v", err)
	}
}

// purge is a fault of a user's program that has a key of that name.
type purge struct {
	experiments.Strikes
	records int64
}

func (p *purge) Params() []param.Param {
	return []param.Param{{Name: "records", Value: param.Int(&p.records), Default: "1", Doc: "how many are purged"}}
}

func TestAUsersKeyRecordsWins(t *testing.T) {
	reg := systems.Builtin()
	kind := *reg.Fault("crash")
	kind.Name, kind.New = "purge", func() param.Grouped { return new(purge) }
	reg.Faults = append(reg.Faults, &kind)
	f, err := providerWith(reg, "{purge: psp, records: 7, at: 1s}")
	if err != nil || f.Harm.(*purge).records != 7 {
		t.Errorf("got %v: %v", f, err)
	}
}
