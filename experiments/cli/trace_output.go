package cli

import (
	"io"

	"nines/experiments"
	"nines/experiments/results"
	"nines/experiments/trace"
	"nines/sim"
	"nines/sim/words"
)

// printOutput makes a run again, and prints what one of its systems has computed.
func (t *tracing) printOutput(s *results.Stored, i int) error {
	f, scenario := &t.filter, s.Plan.Points[s.Runs[i].Point].Scenario
	if t.json || t.diagram != "" || f.Nodes != nil || f.Kinds != nil || f.Operation != 0 || f.Cause != "" || f.From != 0 || f.To != 0 {
		return misused("--output prints a result and no events: filters, --json and --diagram cannot be combined with it")
	}
	if scenario.System(t.output) == nil {
		return misused("--output names a system, and there is no %q; there %s %s", t.output,
			words.Agree(len(scenario.Systems), "is", "are"), words.List(scenario.Parts()[:len(scenario.Systems)], "and"))
	}
	_, seen, err := t.record(s, i, trace.Options{From: sim.Never - 1, To: sim.Never})
	if err != nil {
		return err
	}
	producer, ok := seen.Account(t.output).(experiments.Producing)
	if !ok {
		return misused("system %q is of kind %s, which computes no output", t.output, scenario.System(t.output).Kind.Kind)
	}
	text, err := producer.Output()
	if err != nil {
		return misused("system %q has no output in %s: %v", t.output, s.RunName(i), err)
	}
	_, err = io.WriteString(t.out, text)
	return err
}
