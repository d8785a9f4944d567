package cli

import (
	"bytes"
	"path/filepath"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/platform/atomicfile"
	"nines/experiments/results"
	"nines/experiments/trace"
	"nines/nodes/ask"
	"nines/plots"
	"nines/workloads/history"
)

// draw writes a space-time diagram of a run in the place of its log: of one
// operation, of a stretch of time, or else of the operations that break a rule.
func (t *tracing) draw(s *results.Stored, i int, recorded *trace.Trace, seen *experiments.Observation) error {
	name := t.diagram
	format, err := figures.ParseFormats(strings.TrimPrefix(filepath.Ext(name), "."))
	if err != nil {
		return misused("--diagram %s: %w", name, err)
	}
	if err := known(recorded, trace.Filter{Nodes: t.filter.Nodes, Operation: uint64(t.operation)}); err != nil {
		return err
	}
	slice := trace.Slice{From: t.filter.From, To: t.filter.To}
	broken := trace.Violations(seen)
	switch {
	case t.operation != 0:
		for k := range recorded.Operations {
			if op := recorded.Operations[k].Op; op.ID.Operation() == ask.ID(t.operation) {
				slice = trace.Violation{Witness: history.History{op}}.Slice()
			}
		}
	case t.filter.From == 0 && t.filter.To == 0 && len(broken) > 0:
		slice = broken[0].Slice()
	}
	slice.Heading, slice.Nodes = "", t.filter.Nodes
	diagram := trace.SpaceTime(trace.Part{Trace: recorded, Slice: slice})
	diagram.Title = "Messages between machines: " + s.RunName(i)
	diagram.Provenance = plots.Provenance{Seed: s.Plan.Seed, Scenario: s.Manifest.Scenario.Name}
	var b bytes.Buffer
	if err := (figures.Drawn{Figure: diagram}).Write(&b, format[0], plots.Style{}); err != nil {
		return err
	}
	if err := atomicfile.Write(name, b.Bytes()); err != nil {
		return misused("%w", err)
	}
	return nil
}
