package cli

import (
	"errors"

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

// export makes a run again, and prints some of its requests for OpenTelemetry.
func (t *tracing) export(s *results.Stored, i int) error {
	f := &t.filter
	switch {
	case t.json || t.diagram != "" || t.output != "" || f.Nodes != nil || f.Kinds != nil || f.Cause != "":
		return misused("--format otlp writes whole requests: --json, --diagram, --output, --node, --kind and --cause do not go with it")
	case f.Operation != 0 && (f.From != 0 || f.To != 0):
		return misused("--operation names one request: --from and --to do not go with it in --format otlp")
	case len(s.Plan.Points[s.Runs[i].Point].Scenario.Loads) == 0:
		return misused("the scenario of %s has no load, so there are no requests to write", s.Dir)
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
	if err := followed.WriteOTLP(t.out); err != nil {
		return err
	}
	t.say("%s of seed %d, as it was kept: %s", s.RunName(i), s.Plan.Seed, words.Count(len(followed.Requests), "request"))
	return nil
}
