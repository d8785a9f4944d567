package lab

import (
	"errors"
	"math"
	"reflect"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/tier"
)

// The arithmetic must lie in the intervals of nines sweep cap-year --year.
func TestTheYearAgreesWithTheSweep(t *testing.T) {
	tier.Middle(t)
	raw, _ := registry.Open(experiments.Lessons, "cap-year")
	source := Source{Name: "cap-year", Text: string(raw)}
	y, err := AddUpYear(source, registry, func(YearInterim) {})
	if err != nil || len(y.Schedules) != 4 || len(y.Variants) != 2 {
		t.Fatal(y, err)
	}
	file, _ := source.Decode(registry)
	for _, v := range y.Variants {
		var scenarios []*experiments.Scenario
		for _, p := range file.Points {
			if p.Variant == v.Name {
				scenarios = append(scenarios, p.Scenario)
			}
		}
		o := year.Options{Seed: file.Study.Seed, Work: 15 * year.WorkPerSecond} // half of the default budget
		points, err := year.Sweep(scenarios, o, false)
		shares, other := year.Shares(scenarios, o)
		if err != nil || other != nil {
			t.Fatal(err, other)
		}
		for i, schedule := range y.Schedules {
			check := func(what string, got float64, want year.Estimate) {
				if t.Log(v.Name, schedule, what, got, want); got < want.Low || got > want.High {
					t.Error("that is outside the interval")
				}
			}
			check("bad minutes", v.Failed.Yearly[i]*year.Minutes, points[i].Study.Result(stats.Confidence).BadMinutes)
			check("stale reads", v.Stale.Yearly[i], *shares[i][0].Estimate)
		}
	}
}

const dailyOutage = `
systems: {web: {kind: service, machines: 1}}
load: {users: {calls: web, open: 50/s, deadline: 100ms}}
faults: {outage: {crash: web, every: 1d, for: 1h}}
measure: {to: 25s}
`

func TestAnHourADayCostsOneRequestIn24(t *testing.T) {
	y, err := AddUpYear(Source{Name: "test", Text: dailyOutage}, registry, func(YearInterim) {})
	if err != nil {
		t.Fatal(err)
	}
	if v := y.Variants[0]; v.Stale != nil || math.Abs(v.Failed.Yearly[0]*24-1) > 0.1 {
		t.Errorf("failed: %+v, stale: %+v", v.Failed, v.Stale)
	}
}

func TestAYearTellsWhatItKnowsSoFar(t *testing.T) {
	var told []YearInterim
	source := Source{Name: "test", Text: strings.TrimSpace(dailyOutage) + "\nstudy: {variants: {first: {}, second: {}}}"}
	y, err := AddUpYear(source, registry, func(known YearInterim) { told = append(told, known) })
	if err != nil {
		t.Fatal(err)
	}
	want := Year{y.Fault, y.Schedules, []YearVariant{{Name: "first"}, {Name: "second"}}}
	if !reflect.DeepEqual(told[0].Year, want) {
		t.Errorf("it begins with %+v", told[0])
	}
	want.Variants[0] = y.Variants[0]
	if last := told[len(told)-1]; !reflect.DeepEqual(last.Year, want) {
		t.Errorf("it ends with %+v", last)
	}
}

func TestAYearThatArithmeticCannotGiveIsRefused(t *testing.T) {
	for name, c := range map[string]struct {
		changes []string
		want    error
	}{
		"once":               {[]string{"every: 1d", "at: 1s"}, errNoSchedule},
		"no fault":           {[]string{"faults:", "#"}, errNoSchedule},
		"two faults":         {[]string{"faults: {", "faults: {other: {crash: web, at: 1s, for: 1s}, "}, errNoSchedule},
		"random target":      {[]string{"crash: web", "crash: random(1)"}, errNoSchedule},
		"random minority":    {[]string{"machines: 1", "machines: 3", "crash: web", "crash: minority(web)"}, errNoSchedule},
		"partly random":      {[]string{"machines: 1", "machines: 3", "crash: web", "crash: web.1+random(1)"}, errNoSchedule},
		"another axis":       {[]string{"measure:", "study: {axes: {systems.web.machines: [1, 2]}}\nmeasure:"}, errNoSchedule},
		"load ends":          {[]string{"open:", "to: 10s, open:"}, errNoSchedule},
		"two systems":        {[]string{"systems: {", "systems: {db: {kind: service}, "}, errNoSchedule},
		"surge":              {[]string{"open:", "surge: {at: 1s, for: 1s, times: 2}, open:"}, errNoSchedule},
		"late failover":      {[]string{"service, machines: 1", "postgres, replicas: 3", "crash: web", "crash: web.leader"}, errUnsteady},
		"brief failover":     {[]string{"service, machines: 1", "raft, replicas: 3", "crash: web", "crash: web.leader", "50/s", "20/s, users: 1"}, errUnsteady},
		"users learn slowly": {[]string{"service, machines: 1", "raft, replicas: 3", "crash: web", "crash: web.leader", "50/s", "5/s"}, errTooShort},
		"late health check":  {[]string{"machines: 1", "machines: 2, check: {interval: 1m}", "crash: web", "crash: web.1"}, errUnsteady},
		"failover":           {[]string{"service, machines: 1", "etcd, replicas: 3", "crash: web", "crash: web.leader"}, errUnsteady},
	} {
		text := strings.NewReplacer(c.changes...).Replace(dailyOutage)
		if y, err := AddUpYear(Source{Name: "test", Text: text}, registry, func(YearInterim) {}); !errors.Is(err, c.want) {
			t.Errorf("%s: %s, %v", name, report.Encode(y), err)
		}
		if said := Translated(c.want.Error()); said.Chinese == said.English {
			t.Errorf("zh lacks:\n< %s", said.English)
		}
	}
}

func TestHarmThatOutlastsItsFaultIsNotProportional(t *testing.T) {
	var collapse tallies
	for i := range collapse {
		for step := range steps {
			if collapse[i][step].all = 100; step >= stepsBefore {
				collapse[i][step].some = 100
			}
		}
	}
	if collapse.proportional() {
		t.Error("a collapse counts as proportional")
	}
}

func BenchmarkAddUpYear(b *testing.B) {
	raw, _ := registry.Open(experiments.Lessons, "cap-year")
	for b.Loop() {
		if _, err := AddUpYear(Source{Name: "cap-year", Text: string(raw)}, registry, func(YearInterim) {}); err != nil {
			b.Fatal(err)
		}
	}
}
