package importer

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/run"
	"nines/sim"
	"nines/sim/words"
)

// How far the simulation may be from the traces, and how many traces show that.
const (
	RateWithin   = 0.05
	P50Within    = 0.10
	P99Within    = 0.25
	ErrorsWithin = 0.001 // and three standard errors

	tracesLeast = 20
	tailLeast   = 100 // traces that have a p99
	entriesMax  = 50
)

// Fit holds one entry point of the traces against a run without faults.
type Fit struct {
	Load      string  `json:"load"`
	System    string  `json:"system"`
	Endpoint  string  `json:"endpoint,omitempty"`
	Requests  int     `json:"requests"` // that were traced
	Traced    Numbers `json:"traced"`
	Simulated Numbers `json:"simulated"`
	// Status is "fits", "differs", or "undecided" if there are too few traces.
	Status string   `json:"status"`
	Misses []string `json:"misses,omitempty"` // the numbers that differ, such as "p99"
}

// Numbers are those of an entry point. Times are in seconds and of the successes. nil is not known.
type Numbers struct {
	Rate   *float64 `json:"rate"`
	Errors *float64 `json:"errors"`
	P50    *float64 `json:"p50"`
	P99    *float64 `json:"p99"`
}

// The values of Fit.Status.
const Fits, Differs, Undecided = "fits", "differs", "undecided"

// Check runs the scenario as the traces saw the system, without faults or variants, and sets Fit.
func (out *Import) Check(reg *experiments.Registry, o run.Options) error {
	if out.wrong != nil {
		return out.wrong
	}
	kept := []string{"sites", "links", "clocks", "systems", "load", "products", "files"}
	tree := keys(slices.DeleteFunc(slices.Clone(out.file.Tree.Entries), func(e document.Entry) bool { return !slices.Contains(kept, e.Key.Text) }))
	entries := slices.DeleteFunc(slices.Clone(out.entries), func(e entry) bool {
		load := tree.node().Get("load").Get(e.load)
		return load == nil || e.asked != "" && load.Get("asks").Get(e.asked) == nil
	})
	if len(entries) > entriesMax {
		out.Notes, entries = append(out.Notes, fmt.Sprintf("Only %d of the %d entry points are compared.", entriesMax, len(entries))), entries[:entriesMax]
	}
	loads := yamledit.Entries(tree.node().Get("load"))
	if len(loads) == 0 {
		return nil
	}
	loads = loads[:min(len(loads), entriesMax)] // with three measures for each entry, a scenario takes no more
	var measures []string
	var rate float64
	for _, e := range entries {
		rate += rateOf(e.Entry)
		measures = append(measures, e.measures()...)
	}
	for _, load := range loads {
		measures = words.Once(measures, yieldOf(load.Key.Text))
	}
	var report []*document.Node
	for _, text := range measures {
		report = append(report, document.NewText(text))
	}
	length := out.length(cmp.Or(rate, callgraph.RateGuessed))
	var measure keys
	measure.say("to", sim.FormatDuration(length))
	measure.set("report", document.NewList(report...))
	tree.set("measure", measure.node())
	file, err := decode.Tree(out.file.Name, tree.node(), reg)
	if err != nil {
		return err
	}
	o.Replications = 1
	result, err := run.Execute(file, o)
	if err != nil {
		return err
	}
	quantities := map[string]experiments.Quantity{}
	for i, m := range file.Variants[0].Measures {
		quantities[m.Text] = result.Runs[0].Quantities[i]
	}
	for _, e := range entries {
		if texts := e.measures(); e.Requests > 0 {
			out.Fit = append(out.Fit, e.fit(length, quantities[texts[0]], quantities[texts[1]], quantities[texts[2]]))
		}
	}
	for _, load := range loads {
		out.warnOfFailures(load.Key.Text, quantities[yieldOf(load.Key.Text)])
	}
	return nil
}

// length returns that of a run which has enough requests, and takes a few seconds at most.
func (out *Import) length(rate float64) time.Duration {
	const requestsWanted, callsMost = 20_000, 400_000
	longest := min(max(3600, 200/rate), 86400) // idle products cost events too
	if out.Traces == 0 {                       // there is only to see whether it works
		longest = 20
	}
	// Guessed calls can multiply until callsMost leaves no time for one request. They are made
	// one after another, so the simulated time bounds what they really cost.
	shortest := time.Millisecond
	if slices.ContainsFunc(out.entries, func(e entry) bool { return e.Requests == 0 }) {
		shortest = tracesLeast * time.Second / callgraph.RateGuessed
	}
	return max(shortest, time.Duration(1e9*min(requestsWanted/rate, callsMost/out.calls, longest)).Round(time.Millisecond))
}

func (e entry) measures() []string {
	asked := strings.TrimSuffix(", "+e.asked, ", ")
	return []string{"yield(" + e.load + asked + ")", "latency(" + e.load + ", p50" + asked + ")", "latency(" + e.load + ", p99" + asked + ")"}
}

func known(value float64, is bool) *float64 {
	if !is {
		return nil
	}
	return &value
}

func (e entry) fit(length time.Duration, yield, p50, p99 experiments.Quantity) Fit {
	offered, timed := float64(yield.Den), !e.To.System.Topic
	f := Fit{Load: e.load, System: e.To.System.Name, Endpoint: e.asked, Requests: e.Requests, Status: Undecided}
	f.Traced = Numbers{
		known(e.Rate, e.Rate > 0), known(e.Errors, timed),
		known(e.P50.Seconds(), e.P50 > 0), known(e.P99.Seconds(), e.P99 > 0 && e.Requests >= tailLeast),
	}
	f.Simulated = Numbers{
		known(offered/length.Seconds(), true), known(1-float64(yield.Num)/offered, offered > 0),
		known(float64(p50.Num)/1e9, p50.Defined() && timed), known(float64(p99.Num)/1e9, p99.Defined() && timed),
	}
	if e.Requests < tracesLeast || offered < tracesLeast {
		return f
	}
	errors := (e.Errors*float64(e.Requests) + offered - float64(yield.Num)) / (float64(e.Requests) + offered)
	spread := 3 * math.Sqrt(errors*(1-errors)*(1/float64(e.Requests)+1/offered))
	for _, c := range []struct {
		name              string
		traced, simulated *float64
		within            float64
	}{
		{"rate", f.Traced.Rate, f.Simulated.Rate, e.Rate * max(RateWithin, 3/math.Sqrt(offered))},
		{"errors", f.Traced.Errors, f.Simulated.Errors, ErrorsWithin + spread},
		{"p50", f.Traced.P50, f.Simulated.P50, e.P50.Seconds() * P50Within},
		{"p99", f.Traced.P99, f.Simulated.P99, e.P99.Seconds() * P99Within},
	} {
		if c.traced != nil && (c.simulated == nil || math.Abs(*c.simulated-*c.traced) > c.within) {
			f.Misses = append(f.Misses, c.name)
		}
	}
	if f.Status = Fits; f.Misses != nil {
		f.Status = Differs
	}
	return f
}
