package mapreduce

import (
	"fmt"
	"iter"
	"slices"

	"nines/experiments"
	"nines/experiments/measures"
	protocol "nines/nodes/compute/mapreduce"
	"nines/sim"
	"nines/sim/words"
)

func accountOf(o *experiments.Observation, args experiments.Arguments) *account {
	return o.Account(args["system"]).(*account)
}

// cargoes are the names of the values of protocol.Cargo.
var cargoes = []string{"program", "input", "shuffle", "output"}

func allMeasures() []*experiments.Measure {
	system, timed := []experiments.Arg{measures.System}, []experiments.Arg{measures.System, measures.When}
	cargo := experiments.Arg{Name: "bytes", Type: experiments.ArgText, Optional: true, Doc: words.List(cargoes, "or") + "; default: all of them"}
	return []*experiments.Measure{
		{Name: "makespan", Args: []experiments.Arg{measures.System, measures.Percentile, measures.When}, Unit: experiments.Recovery, Whole: true, Evaluate: makespan,
			Tasks: tasks, Phases: []string{"map", "shuffle", "reduce"},
			Clause: "the PERCENTILE job of the system SYSTEM took VALUE WHEN", Label: "PERCENTILE time that a job takes in SYSTEM WHEN",
			Title: "PERCENTILE job duration", Example: "makespan(jobs)",
			Doc: "Job completion time, from submission to the end of the last task. It is the median over all jobs of all runs, unless you give " +
				"another percentile. A failed or unfinished job is treated as lasting beyond the end of its run (Kaplan and Meier, 1958). " +
				"For the mean over finished jobs, use the latency of the workload that submits them. The figure `tasks` shows the individual task attempts."},
		{Name: "locality", Args: timed, Unit: experiments.Share, Evaluate: within(protocol.OnMachine),
			Clause: "VALUE of the map tasks of SYSTEM ran on a machine that stores their input WHEN", Label: "data-local map tasks of SYSTEM WHEN",
			Title: "data-local map tasks", Example: "locality(jobs)",
			Doc: "The share of map task attempts that were data-local, as in Hadoop's counter. An attempt is data-local " +
				"if its machine held its input block when the job began. An erasure-coded block is never local."},
		{Name: "rack-locality", Args: timed, Unit: experiments.Share, Evaluate: within(protocol.InRack),
			Clause: "VALUE of the map tasks of SYSTEM ran in a rack that stores their input WHEN", Label: "map tasks of SYSTEM in the same rack as their input WHEN",
			Title: "rack-local map tasks", Example: "rack-locality(jobs)",
			Doc: "The share of map task attempts that started in a rack that held their input block. This includes data-local attempts."},
		{Name: "wasted", Args: timed, Unit: experiments.Share, Evaluate: wasted,
			Clause: "VALUE of the task time of SYSTEM was wasted WHEN", Label: "wasted task time of SYSTEM WHEN",
			Title: "wasted work", Example: "wasted(jobs)",
			Doc: "The share of all task time spent on attempts whose result was not used. An attempt is wasted if it fails, if " +
				"another attempt of the same task finishes first, if its output is lost and recomputed, or if its job fails. " +
				"amount(map-lost) counts the recomputed map tasks, and amount(backup) the speculative attempts."},
		{Name: "moved", Args: []experiments.Arg{measures.System, cargo, measures.When}, Unit: experiments.PerOperation, Counts: "MB", Check: checkCargo, Evaluate: moved, Hauls: hauls,
			Clause: "the system SYSTEM sent VALUE MB of BYTES over the network WHEN", Label: "BYTES that SYSTEM sends over the network WHEN, MB",
			Title: "network traffic for the BYTES, MB", Example: "moved(jobs, input)",
			Doc: "Megabytes (10^6 bytes) that jobs transferred between machines. Each replica of the output counts. A transfer " +
				"counts when it ends, unless its task attempt was stopped earlier. The figure `routes` shows where the data went."},
		{Name: "finished", Args: system, Unit: experiments.Judgement, Whole: true, Evaluate: finished, Example: "finished(jobs)",
			Doc: "Checks that every job submitted in the measurement window finished, and gives the reason if one did not. The check " +
				"is violated if a job failed, was stopped at its deadline, or made no progress for longer than all timeouts plus a margin; this last case does not apply with `others`. " +
				"It is undecided if the run ends while a job may still finish. It is reported even if the scenario does not list it."},
		{Name: "correct", Args: system, Unit: experiments.Judgement, Whole: true, Evaluate: correct, Example: "correct(jobs)",
			Doc: "Checks that each finished job has the same output as a sequential run of the program. For the jobs " +
				"`word-count` and `deal` (which distributes lines at random), the lines of all output parts are sorted before the comparison. A job without real data " +
				"must have one output part per task. A run without a finished job is not evaluated."},
	}
}

// drained lets a whole run be measured to its end, because the jobs of the measured time go on
// while it drains. A part of a time line stays as it is.
func drained(o *experiments.Observation, args experiments.Arguments) *experiments.Observation {
	if o.Scenario.Window != accountOf(o, args).window {
		return o
	}
	longer, scenario := *o, *o.Scenario
	scenario.Window.To, longer.Scenario = sim.Never, &scenario
	return &longer
}

func jobs(o *experiments.Observation, args experiments.Arguments) iter.Seq[*protocol.Job] {
	return measures.Began(o, args, accountOf(o, args).Jobs, func(j *protocol.Job) sim.Time { return j.From })
}

func attempts(o *experiments.Observation, args experiments.Arguments) iter.Seq[*protocol.Attempt] {
	return measures.Began(drained(o, args), args, accountOf(o, args).Attempts, func(a *protocol.Attempt) sim.Time { return a.From })
}

func makespan(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Recovery}
	for j := range jobs(o, args) {
		q.Spells = append(q.Spells, experiments.Spell{Length: min(j.To, o.End).Sub(j.From), Ended: j.To != sim.Never})
	}
	return q
}

func tasks(o *experiments.Observation, args experiments.Arguments) (all []experiments.Task) {
	for a := range attempts(o, args) {
		t := experiments.Task{Machine: a.Worker, From: a.From, To: min(a.To, o.End), Backup: a.Backup, Wasted: a.Wasted}
		if end := t.To; a.Reduce {
			if t.Phase, t.To = 1, min(a.Shuffled, end); t.To < end {
				all = append(all, t)
				t.Phase, t.From, t.To = 2, t.To, end
			}
		}
		if t.From < t.To {
			all = append(all, t)
		}
	}
	return all
}

func within(d protocol.Distance) func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
	return func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		q := experiments.Quantity{Unit: experiments.Share}
		for a := range attempts(o, args) {
			if a.Reduce {
				continue
			}
			if q.Den++; a.Distance <= d {
				q.Num++
			}
		}
		return q
	}
}

// wasted adds up in microseconds, so that a large job does not overflow.
func wasted(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Share}
	for a := range attempts(o, args) {
		took := min(a.To, o.End).Sub(a.From).Microseconds()
		if q.Den += took; a.Wasted {
			q.Num += took
		}
	}
	return q
}

func checkCargo(_ *experiments.Scenario, args experiments.Arguments) error {
	if name := args["bytes"]; name != "" && !slices.Contains(cargoes, name) {
		return fmt.Errorf("%q is not a type of job traffic: choose %s", name, words.List(cargoes, "or"))
	}
	return nil
}

func hauls(o *experiments.Observation, args experiments.Arguments) (all []experiments.Haul) {
	for h := range measures.Began(drained(o, args), args, accountOf(o, args).Hauls, func(h *protocol.Haul) sim.Time { return h.At }) {
		if name := args["bytes"]; name == "" || name == cargoes[h.Cargo] {
			all = append(all, experiments.Haul{From: h.From, To: h.To, Bytes: h.Bytes})
		}
	}
	return all
}

func moved(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation, Den: 1e6}
	for _, h := range hauls(o, args) {
		if o.Homes[h.From] != o.Homes[h.To] {
			q.Num += h.Bytes
		}
	}
	return q
}

func finished(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, a := experiments.Quantity{Unit: experiments.Judgement, Missing: true, Verdict: experiments.Holds}, accountOf(o, args)
	for j := range jobs(o, args) {
		q.Missing = false
		hopeless := j.Failed || j.Overdue || a.stalled
		if j.To != sim.Never || q.Reason != "" && !hopeless {
			continue
		}
		if q.Verdict, q.Reason = experiments.Undecided, j.Why; len(a.Jobs) > 1 {
			q.Reason = fmt.Sprintf("for the job submitted at %v, %s", j.From, j.Why)
		}
		if hopeless {
			q.Verdict = experiments.Violated
			break
		}
	}
	return q
}

func correct(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, a := experiments.Quantity{Unit: experiments.Judgement}, accountOf(o, args)
	switch {
	case a.Wrong != "":
		q.Verdict, q.Reason = experiments.Violated, a.Wrong
	case slices.ContainsFunc(a.Jobs, func(j protocol.Job) bool { return j.To != sim.Never }):
		q.Verdict = experiments.Holds
	default:
		q.Missing = true
	}
	return q
}
