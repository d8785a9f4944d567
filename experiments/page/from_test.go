package page_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/figures"
	"nines/experiments/page"
	"nines/experiments/run"
	"nines/experiments/systems"
)

// brief is a store that answers before anybody else knows, cut in two.
const brief = `
title: A short cut
lesson: Whoever answers at once may answer with what is no longer true.
sites: {A: 1, B: 2}
links: {default: "lognormal(10ms, 0.4)"}
systems: {store: {kind: register, protocol: lww}}
load:
  left: {at: A, calls: store, pinned: true, open: 40/s, deadline: 200ms, keys: uniform(2)}
  right: {like: left, at: B}
faults: {cut: {partition: [A, B], at: 1s, for: 1s}}
measure: {to: 3s, drain: 500ms}
study: {replications: 3, primary: yield(left)}
expect: [not linearizable(store), yield(left) >= 99%]
`

func made(t *testing.T) *page.Page {
	t.Helper()
	file, err := decode.File("brief", []byte(brief), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	result, err := run.Execute(file, run.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	drawn, _ := figures.Draw(result)
	p, err := page.From(page.Source{Result: result, Figures: drawn, Plots: "plots", Tool: "nines (devel)"})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestFromTellsTheRunThatBreaksARule(t *testing.T) {
	p := made(t)
	if p.Diagram == nil || !strings.Contains(p.Diagram.Title, "violates linearizable(store)") {
		t.Errorf("no diagram of the violation: %+v", p.Diagram)
	}
	story := strings.Join(p.Story, "\n")
	for _, want := range []string{`1.000 s: fault "cut" begins`, `fault "cut" ends`} {
		if !strings.Contains(story, want) {
			t.Errorf("the story lacks %q:\n%s", want, story)
		}
	}
	if len(p.Figures) == 0 || len(p.Numbers) == 0 || len(p.Expectations) != 2 {
		t.Errorf("%d figures, %d numbers, %d expectations", len(p.Figures), len(p.Numbers), len(p.Expectations))
	}
}

func TestFromMakesTheSamePageAgain(t *testing.T) {
	if write(t, made(t)) != write(t, made(t)) {
		t.Error("the same runs made another page")
	}
}

// A run that was traced while it was made gives the page that making it again gives. One that
// proves too long for that is made as if nobody had tried.
func TestRecording(t *testing.T) {
	const plain = `
systems: {web: {kind: service, service: 5ms}}
load: {users: {calls: web, open: 50/s}}
faults: {down: {crash: web, at: 1s, for: 500ms}}
measure: {to: 3s, report: [yield(users)]}
study: {replications: 2}
`
	const long = `
systems: {db: {kind: primary, replicas: 3}}
load: {users: {calls: db, open: 1/m}}
measure: {to: 10h, report: [yield(users)]}
study: {replications: 1}
`
	for _, text := range []string{plain, long} {
		if text == long && os.Getenv("NINES_LONG") == "" {
			continue
		}
		file, err := decode.File("recorded", []byte(text), nil, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		var pages [2]bytes.Buffer
		for i, recording := range []*page.Recording{nil, {}} {
			o := run.Options{Seed: 1, Finished: func(r run.Run) {
				if r.Trail.Events() != r.Events || text == long && r.Events < 1e6 {
					t.Errorf("a trail of %d events, of a run of %d", r.Trail.Events(), r.Events)
				}
			}}
			if recording != nil {
				o.First = recording.For(file)
			}
			result, err := run.Execute(file, o)
			if err != nil {
				t.Fatal(err)
			}
			if recording != nil && text == plain {
				file.Unrepeatable = errors.New("the run was made again")
			}
			p, err := page.From(page.Source{Result: result, Recording: recording})
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprint(&pages[i], result.Digest, p.Story, p.Numbers)
		}
		if pages[0].String() != pages[1].String() {
			t.Errorf("with a recording:\n%s\nwithout:\n%s", &pages[1], &pages[0])
		}
	}
}
