package report_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/systems"
)

func TestALongRunNamesTheRulesThatItSkips(t *testing.T) {
	const long = "{systems: {db: {kind: primary}}, load: {users: {calls: db, open: 100/s}}, measure: {to: 10h}}"
	f, err := decode.File("long.yaml", []byte(long), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	f.Variants[0].Window.To /= 36_000 // the measures are chosen by now
	r, err := run.Execute(f, run.Options{Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	said, skipped := report.CaveatsIn(report.English{}, r), report.NewDocument(r, "").Skipped
	if !strings.Contains(said, "lost(db)") || !slices.Contains(skipped, "lost(db)") {
		t.Errorf("lost(db) is not named: %q, %q", said, skipped)
	}
}
