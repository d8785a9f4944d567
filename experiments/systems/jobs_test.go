package systems_test

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

func TestAMessageGoesToTheEndpointThatItsCallNames(t *testing.T) {
	const scenario = `
systems:
  worker: {kind: service, endpoints: {broken: {errors: 100%}, sound: {}, write: {}, again: {calls: {jobs: {}}}}}
  jobs: JOBS
load: {users: {calls: jobs, open: 10/s}}
measure: {to: 10s, drain: 5s}`
	for _, jobs := range []string{
		"{kind: queue, deliveries: 1, visibility: 1s, calls: {worker: {do: NAME}}}",
		"{kind: log, groups: {all: {on-failure: skip, calls: {worker: {do: NAME}}}}}",
	} {
		asking := func(name string) string {
			return strings.Replace(scenario, "JOBS", strings.Replace(jobs, "NAME", name, 1), 1)
		}
		scenariotest.Expect(t, systems.Builtin(), asking("sound"), "fulfilled(users) = 100%")
		scenariotest.Expect(t, systems.Builtin(), asking("broken"), "fulfilled(users) = 0%")
		scenariotest.Expect(t, systems.Builtin(), asking("write"), "fulfilled(users) = 0%") // the operation, at the first endpoint
		for name, want := range map[string]string{"sund": `"worker" has no endpoint "sund"`, "again": "jobs"} {
			if _, err := decode.File("jobs", []byte(asking(name)), nil, systems.Builtin()); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s with %s: %v, want %q", jobs, name, err, want)
			}
		}
	}
}
