package decode_test

import (
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

func TestMissingCallsLastUntilTheyAreRemoved(t *testing.T) {
	const scenario = `
systems: {web: {kind: service, missing-calls: [DB_HOST, PAY_URL]}}
load: {users: {calls: web, open: 50/s}}
measure: {to: 1s}`
	const removal = "systems.web.missing-calls=~"
	reg := systems.Builtin()
	file := scenariotest.Decode(t, reg, scenario)
	stored := scenariotest.Decode(t, reg, string(document.Print(file.Tree)))
	design, err := decode.Design(file, "", nil, nil, reg)
	if err != nil {
		t.Fatal(err)
	}
	for name, f := range map[string]*experiments.File{"file": file, "stored": stored, "design": design} {
		got := f.Caveats.Only(caveat.MissingCall)
		if len(got) != 1 || !slices.Equal(got[0].Parts, []string{"web.DB_HOST", "web.PAY_URL"}) {
			t.Errorf("%s has the caveats %q", name, f.Caveats)
		}
	}
	if left := scenariotest.Decode(t, reg, scenario, removal).Caveats; len(left) > 0 {
		t.Errorf("the caveats %q are left", left)
	}
	if a, b := scenariotest.Observe(t, reg, scenario), scenariotest.Observe(t, reg, scenario, removal); a.Digest != b.Digest {
		t.Errorf("the digests are %x and %x", a.Digest, b.Digest)
	}
}
