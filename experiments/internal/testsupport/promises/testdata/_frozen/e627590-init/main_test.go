package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"nines/experiments/cli"
	"nines/experiments/scenariotest"
)

// run runs the scenario, with settings laid over it, and demands that what it
// expects comes out.
func run(t *testing.T, settings ...string) {
	t.Helper()
	args := []string{"run", "scenario.yaml", "-q", "-o", filepath.Join(t.TempDir(), "out")}
	for _, setting := range settings {
		args = append(args, "--set", setting)
	}
	var said bytes.Buffer
	if code := cli.Run(vocabulary(), args, nil, &said, &said); code != cli.Met {
		t.Errorf("nines %q: exit code %d\n%s", args, code, said.String())
	}
}

// TestScenario: a crash of the primary makes clients read what had been
// replaced.
func TestScenario(t *testing.T) { run(t) }

// TestCalm: without the crash nothing is wrong, so it is the crash.
func TestCalm(t *testing.T) {
	run(t, "faults.bounce.for=0s", "expect=[linearizable(store), yield(users) = 100%]")
}

// TestHunt runs the store 100 times, each time with other faults at other times. If one
// run breaks a rule, the test shows the smallest scenario that still does.
func TestHunt(t *testing.T) {
	t.Skip("the store forgets its values in a crash: remove this line when you have corrected it")
	text, err := os.ReadFile("scenario.yaml")
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Hunt(t, vocabulary(), string(text), 100)
}
