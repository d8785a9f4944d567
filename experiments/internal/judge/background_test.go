package judge_test

import (
	"maps"
	"slices"
	"testing"

	"nines/experiments/internal/judge"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

func TestBackgroundHoldsUpNoRequest(t *testing.T) {
	// Only the worker asks for PDFs, but it does so through the threads of "api".
	const text = `
systems:
  app: {kind: service, calls: {api: {do: fast}, worker: {wait: false, optional: true}}}
  worker: {kind: service, calls: {api: {do: slow}, mail: {}}}
  api: {kind: service, threads: 200, endpoints: {fast: {calls: {}}, slow: {calls: {pdf: {}}}}}
  pdf: {kind: service}
  mail: {kind: service}
load: {users: {calls: app, open: 10/s}}
measure: {to: 30s}
`
	for _, c := range []struct{ settings, want []string }{
		{nil, []string{"mail", "worker"}},
		{[]string{"systems.worker.on=app"}, []string{"mail"}},
		{[]string{"systems.app.calls.worker.wait=true"}, nil},
		{[]string{"systems.app.calls.worker.optional=false"}, nil},
	} {
		s := scenariotest.Decode(t, systems.Builtin(), text, c.settings...).Variants[0]
		if got := slices.Sorted(maps.Keys(judge.Background(s))); !slices.Equal(got, c.want) {
			t.Errorf("with %v: got %v, want %v", c.settings, got, c.want)
		}
	}
}
