package systems_test

import (
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// A service passes back the answer of one store. What it wants of a second one should
// be said, and must be if two calls lead to the same.
func TestASecondStoreNeedsAVerb(t *testing.T) {
	const scenario = `
systems:
  web: {kind: service, calls: {db: {}, SECOND}}
  audit: {kind: register, replicas: 1}
  db: {kind: register, replicas: 3}
load: {users: {calls: web, open: 10/s}}
measure: {to: 5s, report: [linearizable(db), linearizable(users), linearizable(audit)]}
`
	both := strings.Replace(scenario, "SECOND", "audit: {}", 1)
	if w := scenariotest.Decode(t, systems.Builtin(), both).Warnings; len(w) != 1 || !strings.Contains(w[0], "goes to both \"db\" and \"audit\", and returns the result from \"audit\"") {
		t.Errorf("warnings: %q", w)
	}
	scenariotest.Expect(t, systems.Builtin(), both, "linearizable(db); linearizable(users); linearizable(audit); yield(users) = 100%")
	for _, store := range []string{"db", "audit"} {
		scenariotest.Expect(t, systems.Builtin(), both, "yield(users) = 0%", "faults.down={crash: "+store+", at: 0s}")
	}
	if s := scenariotest.Decode(t, systems.Builtin(), both, "systems.audit={kind: queue}").Variants[0]; s.Store("web") != "db" || s.Writer("audit") != "web" {
		t.Errorf("beside a queue, %s answers", s.Store("web"))
	}
	_, err := decode.File("web.yaml", []byte(both), []string{"systems.audit={kind: cache, calls: db}"}, systems.Builtin())
	const want = "calls \"db\" and \"audit\" both lead to a store, but only one result can be returned: name the operation to call on \"audit\", as in audit: {do: write}"
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%v", err)
	}
	told, o := judgements(t, systems.Builtin(), strings.Replace(scenario, "SECOND", "audit: {do: write, key: user}", 1))
	for measure, q := range told {
		if q.Verdict != experiments.Holds {
			t.Errorf("%s: %s\n%s", measure, q.Reason, q.Witness)
		}
	}
	if asked := o.Asked("audit"); len(asked) < 20 || !asked[0].Verb.Mutates {
		t.Errorf("audit was asked for %d operations", len(asked))
	}
}
