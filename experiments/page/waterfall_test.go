package page_test

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/page"
	"nines/experiments/run"
	"nines/experiments/systems"
)

func pageOf(t *testing.T, scenario string) string {
	t.Helper()
	file, err := decode.File("test", []byte(scenario), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	result, err := run.Execute(file, run.Options{Seed: 1, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	p, err := page.From(page.Source{Result: result})
	if err != nil {
		t.Fatal(err)
	}
	return write(t, p)
}

func TestWaterfalls(t *testing.T) {
	text := pageOf(t, `
links: {default: 1ms, local: 1ms}
systems:
  web: {kind: service, machines: 1, service: 1ms, calls: {pay: {timeout: 10ms, retry: {times: 11, backoff: none}}}}
  pay: {kind: service, machines: 1, service: 1ms}
load: {users: {calls: web, open: 20/s, reads: 100%, deadline: 1s}}
faults: {down: {crash: pay, at: 1s}}
measure: {to: 2s}`)
	for _, want := range []string{
		`href="#requests"`, "<b>failed</b>", "<b>slowest</b>", "<b>typical</b>", "It failed between web.1 and pay.1",
		"read, try 4<", "read, try 12<", "7 hops are not shown", `style="--depth:3"`, "nines trace . --format otlp &gt; traces.json",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	if strings.Count(text, "<b>failed</b>") != 1 || strings.Contains(text, "ZgotmplZ") {
		t.Error("failures of one sort are shown twice, or a style was refused")
	}
}

func TestNoWaterfallsWithoutLoads(t *testing.T) {
	if text := pageOf(t, "systems: {db: {kind: raft, replicas: 3}}\nmeasure: {to: 1s}"); strings.Contains(text, "hops") {
		t.Error("the page speaks of requests")
	}
}
