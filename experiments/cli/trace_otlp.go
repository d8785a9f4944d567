package cli

import (
	"errors"
	"io"
	"time"

	"nines/experiments"
	"nines/experiments/results"
	"nines/experiments/trace"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
)

// The values of trace --format.
const formatLog, formatOTLP = "log", "otlp"

func traceFormatFlag(to *string) flagValue {
	return flagValue{"FORMAT", formatLog, func(text string) error {
		if *to = text; text != formatLog && text != formatOTLP {
			return errors.New("want log or otlp")
		}
		return nil
	}}
}

// exportStart is the value of trace --start: it says when a run begins. It is nil without the flag.
type exportStart func(*trace.Trace) time.Time

func (s *exportStart) flag() flagValue {
	return flagValue{"DATE", "", func(text string) error {
		if text == "now" {
			*s = justEnded
			return nil
		}
		for _, layout := range []string{time.RFC3339, time.DateOnly} {
			if date, err := time.Parse(layout, text); err == nil && date.Unix() > 0 && date.Year() < 2262 {
				*s = func(*trace.Trace) time.Time { return date }
				return nil
			}
		}
		return errors.New("want now, or a date after 1970-01-01 and before 2262, such as 2026-03-01 or 2026-03-01T14:30:00+01:00")
	}}
}

// justEnded returns the start at which the last span ends now, because no search covers the future.
func justEnded(t *trace.Trace) time.Time {
	var last sim.Time
	for i := range t.Requests {
		for span := range t.Requests[i].Root.All() {
			last = max(last, span.To)
		}
	}
	return time.Now().Add(-last.Sub(sim.Start))
}

func (s exportStart) write(w io.Writer, t *trace.Trace) error {
	if s == nil {
		return t.WriteOTLP(w)
	}
	start := s(t)
	if start.Unix() <= 0 {
		return misused("--start now: this run would begin before 1970; name a date, or choose earlier requests with --to")
	}
	return t.WriteOTLPAt(w, start)
}

// export makes a run again, and prints some of its requests for OpenTelemetry.
func (t *tracing) export(s *results.Stored, i int) error {
	f := &t.filter
	switch {
	case t.json || t.diagram != "" || t.output != "" || f.Nodes != nil || f.Kinds != nil || f.Cause != "":
		return misused("--format otlp writes whole requests: --json, --diagram, --output, --node, --kind and --cause cannot be combined with it")
	case f.Operation != 0 && (f.From != 0 || f.To != 0):
		return misused("--operation names one request: --from and --to cannot be combined with it in --format otlp")
	case len(s.Plan.Points[s.Runs[i].Point].Scenario.Loads) == 0:
		return misused("the scenario of %s has no workload, so there are no requests to write", s.Dir)
	}
	among := trace.Selection{From: f.From, To: f.To, Operation: ask.ID(f.Operation)}
	followed, _, err := t.repeat(s, i, func(scenario *experiments.Scenario, o sim.Options) (*trace.Trace, *experiments.Observation, error) {
		return trace.Follow(scenario, o, among)
	})
	if err != nil {
		return err
	}
	if err := known(followed, trace.Filter{Operation: f.Operation}); err != nil {
		return err
	}
	if err := t.start.write(t.out, followed); err != nil {
		return err
	}
	t.say("%s of seed %d, identical to the stored run: %s", s.RunName(i), s.Plan.Seed, words.Count(len(followed.Requests), "request"))
	return nil
}
