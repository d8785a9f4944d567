package plainrun

import (
	"bytes"
	"crypto/sha256"
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"nines/experiments"
	"nines/experiments/document"
	"nines/sim"
)

// beginningsPerRun is how many times longer a run is than the beginning whose digest is in its key.
const beginningsPerRun = 50

// Run is a plain run, and what a test wants to know of it.
type Run[Result any] struct {
	Scenario *experiments.Scenario
	Seed     uint64
	// Evaluate must be written in the file that calls Result.
	Evaluate func(*experiments.Observation) Result
	// Question has the values of the variables that Evaluate reads.
	Question string
}

// Result returns what is kept of the run, or else makes the run.
func (r Run[Result]) Result(t testing.TB) Result {
	t.Helper()
	folder := os.Getenv("NINES_PLAIN_RUNS")
	if folder == "" {
		return r.simulate(t)
	}
	_, caller, _, _ := runtime.Caller(1)
	key, err := r.key(filepath.Base(caller)) // a test runs in the folder of its files
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(folder, key)
	if kept, err := load[Result](path); err == nil {
		return kept
	}
	result := r.simulate(t)
	if err := store(path, result); err != nil {
		t.Fatal(err)
	}
	return result
}

func (r Run[Result]) simulate(t testing.TB) Result {
	t.Helper()
	o, err := r.Scenario.Run(sim.Options{Seed: r.Seed})
	if err != nil {
		t.Fatal(err)
	}
	return r.Evaluate(o)
}

func (r Run[Result]) key(testFile string) (string, error) {
	test, err := os.ReadFile(testFile)
	if err != nil {
		return "", err
	}
	packages, err := listed()
	if err != nil {
		return "", err
	}
	w := r.Scenario.Start(sim.Options{Seed: r.Seed})
	defer w.Engine.Close()
	if err := w.Engine.Run(r.Scenario.Window.End() / beginningsPerRun); err != nil {
		return "", err
	}
	hash := sha256.New()
	fmt.Fprintf(hash, "%q %d %q %q\n", document.Print(r.Scenario.Resolved), r.Seed, r.Question, test)
	fmt.Fprintln(hash, runtime.Version(), packages.behind(r.Scenario), w.Engine.Digest())
	return fmt.Sprintf("%x", hash.Sum(nil)), nil
}

// load fails on a file that was cut short, because gob states the length of a value.
func load[Result any](path string) (result Result, err error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return result, err
	}
	err = gob.NewDecoder(bytes.NewReader(raw)).Decode(&result)
	return result, err
}

func store[Result any](path string, result Result) error {
	var raw bytes.Buffer
	if err := gob.NewEncoder(&raw).Encode(result); err != nil {
		return err
	}
	return errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, raw.Bytes(), 0o666))
}
