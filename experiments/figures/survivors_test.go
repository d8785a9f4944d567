package figures_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"nines/experiments/figures"
	"nines/experiments/run"
	"nines/plots"
)

// crashing sends 2,000 evenly spaced requests. Those that are sent while the only machine is down fail.
const crashing = `
links:   {default: 1us}
systems: {web: {kind: service, service: 1us}}
load:    {users: {calls: web, arrivals: constant, open: 100/s, deadline: 1ms}}
faults:  {down: {crash: web, at: 5s, for: 1s}}
measure: {from: 0s, to: 20s, report: [%s]}
study:
  replications: 2
  variants: {brief: {faults.down.for: 10ms}, long: {faults.down.for: %s}}
  axes: {faults.down.at: [5s]}
figures: [%s]
`

var survivorsNote = regexp.MustCompile(`>(Latency of successful requests only[^<]*)<`)

func TestLatenciesSayHowManyRequestsTheyLeaveOut(t *testing.T) {
	const (
		yield   = "yield(users)"
		half    = "Latency of successful requests only (up to 50% failed)"
		unknown = "Latency of successful requests only"
	)
	for _, c := range []struct{ report, outage, figure, want string }{
		{yield, "10s", `{kind: bars, y: "latency(users, p99)"}`, half},
		{yield, "10s", `{x: faults.down.at, y: "latency(users)"}`, half},
		{yield, "10s", `{kind: timeline, y: latency, by: variant}`, half},
		{yield, "10s", `{kind: distribution, y: latency, by: variant}`, half},
		{yield, "10s", `{kind: differences, y: "latency(users, p99)", baseline: brief}`, half},
		{yield, "10s", `{kind: frontier, x: "latency(users, p50)", y: "latency(users, p99)"}`, half},

		// These show the failures themselves.
		{yield, "10s", `{kind: frontier, x: "latency(users, p99)", y: yield(users)}`, ""},
		{yield, "10s", `{kind: timeline, y: [yield, latency], by: variant}`, ""},

		// The yield of other requests does not.
		{yield, "10s", `{kind: frontier, x: "latency(users, p99)", y: "yield(users, before down)"}`, half},

		// One failure in 2,000 hardly moves the p99, but it is half of the tail beyond the p99.9.
		{yield, "10ms", `{kind: bars, y: "latency(users, p99)"}`, ""},
		{yield, "10ms", `{kind: bars, y: "latency(users, p99.9)"}`, "Latency of successful requests only (up to 0.050% failed)"},

		// Only the yield of the same requests tells the share.
		{yield, "10s", `{kind: bars, y: "latency(users, before down)"}`, unknown},
		{`"yield(users, before down)"`, "10s", `{kind: bars, y: "latency(users, before down)"}`, ""},
		{`"yield(users, before down)"`, "10s", `{kind: bars, y: "latency(users)"}`, unknown},
	} {
		drawn, missing := figures.Draw(execute(t, fmt.Sprintf(crashing, c.report, c.outage, c.figure), run.Options{Study: true}))
		if len(drawn) != 1 {
			t.Fatalf("%s gives %d figures: %v", c.figure, len(drawn), missing)
		}
		var svg strings.Builder
		if err := drawn[0].Write(&svg, figures.SVG, plots.Style{Width: plots.DoubleColumn, NoTitle: true, NoCaption: true}); err != nil {
			t.Fatal(err)
		}
		got := ""
		if match := survivorsNote.FindStringSubmatch(svg.String()); match != nil {
			got = match[1]
		}
		if got != c.want {
			t.Errorf("%s with %s and an outage of %s says %q in print, want %q", c.figure, c.report, c.outage, got, c.want)
		}
	}
}
