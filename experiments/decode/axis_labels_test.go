package decode_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
)

const labelled = `
sites: {A: 2, B: 2}
systems:
  db: {kind: quorum, replicas: {A: 2, B: 1}}
  api: {kind: service, machines: 3, endpoints: {browse: {}, order: {}}}
  web: {kind: service, calls: {api: {}, db: {}}}
  twin: {like: db}
load:
  users: {calls: api, open: 5/s, asks: {browse: 50%, order: 50%}}
  bots: {calls: web, open: 5/s}
faults:
  cut: {partition: [A, B], life: 30d, for: 1s}
  wear: {crash: api, life: 30d, repair: 1h}
  rust: {crash: web, life: 30d, for: 1h}
labels: {load: {bots: "crawlers (v1.2)"}}
measure: {to: 5s}
`

func labelsOf(f *experiments.File) (labels []string) {
	for _, axis := range f.Study.Axes {
		labels = append(labels, axis.Label)
	}
	return labels
}

func TestAxesAreLabelledInWords(t *testing.T) {
	registry := systems.Builtin()
	for study, want := range map[string]string{
		"axes: {faults.cut.for: [1s, 2s], faults.rust.for: [1s, 2s]}":                     "partition length; outage length",
		"axes: {faults.cut.life: [exponential(1d), exponential(2d)]}":                     "mean time between partitions",
		"axes: {faults.wear.mtbf: [1d, 2d], faults.wear.mttr: [1h, 2h]}":                  "MTTF of wear; mean repair time of wear",
		`axes: {faults.wear.life: [exponential(1d), "uniform(0d, 2d)"]}`:                  "time to failure of wear",
		`axes: {faults.wear.crash: ["random(1, api)", "random(2, api)"]}`:                 "crashed machines",
		"axes: {faults.wear.life: [1d, 2d], faults.rust.life: [1d, 2d]}":                  "MTTF of wear; MTTF of rust",
		"axes: {links.default: [1ms, 2ms], links.local: [{loss: 1%}, {loss: 2%}]}":        "link latency; local link",
		"axes: {links.default: [exponential(1ms), exponential(2ms)], links.A/B: [1ms]}":   "mean link latency; link latency of A/B",
		"axes: {sites.A: [2, 3], systems.db.replicas.B: [1, 2]}":                          "machines at A; replicas at B",
		"axes: {systems.db.write: [1, 2], systems.twin.write: [1, 2]}":                    "write quorum of db; write quorum of twin",
		"axes: {systems.web.check: [1s, 2s], systems.api.check.fall: [1, 2]}":             "health check interval; failed probes",
		"axes: {systems.web.calls.api.timeout: [1s], systems.web.calls.db.timeout: [1s]}": "timeout of api; timeout of db",
		"axes: {systems.web.calls.api.breaker.wait: [1s], load.users.deadline: [1s]}":     "breaker open time; deadline of users",
		"axes: {load.users.rate: [1/s, 2/s], load.bots.open: [1/s, 2/s]}":                 "arrival rate of users; arrival rate of crawlers v1 2",
		"axes: {load.users.asks.browse: [50%]}":                                           "request share of browse in users",
		"axes: {systems.db: [{read: 1}, {read: 2}], systems.twin.like: [db]}":             "configuration of db; base system of twin",

		"axes: {faults.wear.life: [1d, 2d], faults.rust.life: [1d, 2d]}, lockstep: [[faults.wear.life, faults.rust.life]]":          "MTTF; MTTF",
		"axes: {faults.cut.for: [1s, 2s]}, variants: {a: {}, b: {faults.cut: {partition: ~, crash: db}}}":                           "fault length",
		"axes: {systems.web.calls.api.timeout: [1s], systems.web.calls.db.timeout: [1s], load.users.timeout: [1s]}":                 "timeout of api; timeout of db; timeout of users",
		"axes: {systems.db.settings.max_hint_window: [1h]}, variants: {a: {systems.db.kind: cassandra, systems.twin.kind: quorum}}": "max hint window",
	} {
		f, err := decode.File("labelled.yaml", []byte(labelled+"study: {"+study+"}"), nil, registry)
		if err != nil {
			t.Errorf("%s: %v", study, err)
			continue
		}
		if got := strings.Join(labelsOf(f), "; "); got != want {
			t.Errorf("%s: got %q, want %q", study, got, want)
		}
		stored, err := decode.Stored("labelled.yaml", f.Tree, decode.Contents{Study: true, Measures: func(experiments.Point) []string { return nil }}, registry)
		if err != nil {
			t.Errorf("%s, stored: %v", study, err)
		} else if !slices.Equal(labelsOf(stored), labelsOf(f)) {
			t.Errorf("%s, stored: got %q, want %q", study, labelsOf(stored), want)
		}
	}
}
