package cli

import (
	"bufio"
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/experiments/trace"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

// tracing is one execution of the trace command.
type tracing struct {
	*app
	choice    choice
	filter    trace.Filter
	operation int64
	diagram   string // the file that it is drawn to
	output    string // the system whose result is printed
	format    string
	start     exportStart
}

func (a *app) traceCommand() *cobra.Command {
	t := &tracing{app: a}
	command := &cobra.Command{
		Use:   "trace DIR",
		Short: "Print the event log of a stored run",
		Long: `Repeat one run of a results folder (by default the first), and print its events in
time order, one per line. The log has each message and whether it was delivered,
timers, disk operations, crashes, faults, client requests, and the events that
systems report (occurrences). The text after the arrow is the original cause of
the event. Filters may be combined.

--diagram draws a space-time diagram instead, with messages as arrows between
machines. It shows one operation, a time range, or by default the operations that
violate a consistency check. For the example that nines run printed, give its
--variant and --replication; values then appear as numbers instead of a and b.

--output prints what a system has computed instead, such as the word count of a
mapreduce.

--format otlp exports a few failed and slow requests as OpenTelemetry traces in
JSON. These are the requests that the HTML report shows; --from, --to and
--operation select others. They are dated 2000-01-01, so add --start now for a
server that searches only recent traces.`,
		Example: `  nines trace results/latest | head
  nines trace out --variant one --from 10s --to 10.5s
  nines trace out --node A1 --kind timer
  nines trace out --operation 1041
  nines trace out --operation 1041 --diagram request.svg
  nines trace out --output jobs > counts.txt
  nines trace out --format otlp > traces.json
  nines trace out --json > run.jsonl`,
		Args:              exactly("a results folder"),
		ValidArgsFunction: completeResults,
		RunE:              func(_ *cobra.Command, args []string) error { return t.do(args[0]) },
	}
	t.choice.add(command)
	t.flags(command)
	a.completeFlags(command, nil)
	return command
}

func (t *tracing) flags(command *cobra.Command) {
	flags := command.Flags()
	flags.Var(namesFlag(&t.filter.Nodes), "node", "only events on this machine, and messages from or to it; may be repeated")
	flags.Var(namesFlag(&t.filter.Kinds), "kind", "only this kind of message, event, occurrence or request, or this fault; may be repeated")
	flags.Var(instantFlag(&t.filter.From), "from", "only events that begin at this time or later")
	flags.Var(instantFlag(&t.filter.To), "to", "only events that begin before this time")
	flags.Var(countFlag(&t.operation), "operation", "only events caused by the client operation with this number")
	flags.Var(nameFlag(&t.filter.Cause), "cause", "only events with this cause, as printed after the arrow in the log")
	flags.Var(t.outputFlag(&t.diagram), "diagram", "draw a space-time diagram to this file: .svg, .pdf, .png, or .csv for its numbers")
	flags.Var(nameFlag(&t.output), "output", "print what this system has computed, and no events")
	flags.Var(traceFormatFlag(&t.format), "format", "log, or otlp for failed and slow requests as OpenTelemetry JSON")
	flags.Var(t.start.flag(), "start", "with --format otlp: the start date of the run, or now to make the requests end at the current time")
	flags.BoolVar(&t.json, "json", false, "print the whole trace as a file of JSON lines, from --from to --to")
	flags.BoolVarP(&t.quiet, "quiet", "q", false, "no remarks on standard error, only warnings")
}

func (t *tracing) do(dir string) error {
	stored, err := t.stored(dir)
	if err != nil {
		return err
	}
	f := &t.filter
	f.Operation = uint64(t.operation)
	if f.To != 0 && f.To <= f.From {
		return misused("--to %s is not after --from %s: there is nothing between them", sim.FormatDuration(f.To.Sub(sim.Start)), sim.FormatDuration(f.From.Sub(sim.Start)))
	}
	if t.json && (f.Nodes != nil || f.Kinds != nil || f.Operation != 0 || f.Cause != "") {
		return misused("--json prints the whole trace, or that from --from to --to: other filters cannot be combined with it")
	}
	if t.diagram != "" && (t.json || t.filter.Kinds != nil || t.filter.Cause != "") {
		return misused("--diagram draws an operation or a time range: --json, --kind and --cause cannot be combined with it")
	}
	chosen, err := t.choice.runs(stored)
	if err != nil {
		return err
	}
	refusal := needsMessages("trace", stored.Plan.Points[stored.Runs[chosen[0]].Point].Scenario)
	if refusal != nil {
		return refusal
	}
	if t.format == formatOTLP {
		return t.export(stored, chosen[0])
	}
	if t.start != nil {
		return misused("--start sets the date of an export: it needs --format otlp")
	}
	if t.output != "" {
		return t.printOutput(stored, chosen[0])
	}
	var o trace.Options // all is recorded, so that causes have their names, unless it becomes a file
	if t.json {
		o.From, o.To = f.From, f.To
	}
	recorded, seen, err := t.record(stored, chosen[0], o)
	if err != nil {
		return err
	}
	if t.diagram != "" {
		return t.draw(stored, chosen[0], recorded, seen)
	}
	if t.json {
		return recorded.Encode(t.out)
	}
	return t.print(stored, chosen[0], recorded)
}

// record makes a run of a folder again and writes down what happens. It is the
// kept run, or an error.
func (a *app) record(s *results.Stored, i int, o trace.Options) (*trace.Trace, *experiments.Observation, error) {
	return a.repeat(s, i, func(scenario *experiments.Scenario, world sim.Options) (*trace.Trace, *experiments.Observation, error) {
		o.Options = world
		return trace.Record(scenario, o)
	})
}

// tooLarge is the refusal to make a run again with all its operations.
type tooLarge struct {
	error
	why string // in one clause
}

func (t tooLarge) Unwrap() error { return t.error }

// repeat has a run of a folder made again, and demands that it is the kept one.
func (a *app) repeat(s *results.Stored, i int, watch func(*experiments.Scenario, sim.Options) (*trace.Trace, *experiments.Observation, error)) (*trace.Trace, *experiments.Observation, error) {
	if err := repeatable(s); err != nil {
		return nil, nil, err
	}
	r := s.Runs[i]
	if err := weighKept([]*experiments.Scenario{s.Plan.Points[r.Point].Scenario}, true); err != nil {
		return nil, nil, err
	}
	stop := a.catchInterrupts()
	defer stop.release()
	recorded, seen, err := watch(s.Plan.Points[r.Point].Scenario, sim.Options{Seed: s.Plan.Seed, Replication: uint64(r.Replication), Interrupted: stop.wanted})
	where := "to find the first event that differs:  " + commandLine("replay", s.Dir)
	switch {
	case errors.Is(err, sim.ErrInterrupted):
		return nil, nil, err
	case err != nil:
		return nil, nil, otherRun(s, fmt.Sprintf("%s ends with an error here (%v), and not in %s:", s.RunName(i), err, s.Dir), where)
	case seen.Digest != r.Digest:
		return nil, nil, otherRun(s, fmt.Sprintf("%s has the digest %v here, and %v in %s:", s.RunName(i), report.Digest(seen.Digest), report.Digest(r.Digest), s.Dir), where)
	}
	return recorded, seen, nil
}

// print prints the log, and says what of.
func (t *tracing) print(s *results.Stored, i int, recorded *trace.Trace) error {
	if err := known(recorded, t.filter); err != nil {
		return err
	}
	shown, all := recorded.Log(t.filter)
	out := bufio.NewWriter(t.out)
	for _, line := range shown {
		fmt.Fprintln(out, line)
	}
	if err := out.Flush(); err != nil {
		return err
	}
	t.say("%s of seed %d, identical to the stored run: %d of %s", s.RunName(i), s.Plan.Seed, len(shown), words.Count(all, "line"))
	if missing := recorded.Left.String(); missing != "" {
		t.say("a trace keeps %d messages and as many other events %s", trace.Limit, missing)
	}
	return nil
}

// known demands that a filter names what there is in a trace.
func known(t *trace.Trace, f trace.Filter) error {
	isOperation := func(op trace.Operation) bool { return op.ID.Operation() == ask.ID(f.Operation) }
	if f.Operation != 0 && !slices.ContainsFunc(t.Operations, isOperation) {
		return misused("there is no client operation %d: use a number from the event log; the first is %s", f.Operation, firstOperation(t.Index()))
	}
	var machines []string
	for i := range t.Nodes {
		machines = append(machines, t.Nodes[i].Name)
	}
	slices.Sort(machines)
	for _, one := range []struct {
		what  string
		asked []string
		there []string
	}{{"machine", f.Nodes, machines}, {"kind of event in this run", f.Kinds, t.Kinds()}} {
		for _, name := range one.asked {
			if !slices.Contains(one.there, name) {
				return unknown(one.what, name, one.there)
			}
		}
	}
	return nil
}

// firstOperation is the name of one.
func firstOperation(x *trace.Index) string {
	if len(x.Operations) == 0 {
		return "none"
	}
	return x.CauseName(x.Operations[0].Cause)
}
