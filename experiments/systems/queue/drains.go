package queue

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/queue"
	"nines/sim"
	"nines/sim/words"
)

func drains() *experiments.Measure {
	return &experiments.Measure{
		Name: "drains", Args: []experiments.Arg{measures.System}, Unit: experiments.Judgement, Whole: true, Progress: true, Evaluate: drained,
		Example: "drains(jobs)",
		Doc: "Whether a queue clears its backlog after the last fault. " +
			"Take the time from the end of that fault to the end of the run: the check holds if the queue is empty at some moment in the second half of it. " +
			"Dead letters do not count.\n\n" +
			"The check is violated if a message is stuck: no worker has it, it has not been delivered for more than twice the visibility timeout plus 2s, and the queue is idle or delivering newer messages. " +
			"Otherwise the result is undecided: the queue is overloaded, or the run needs more time after the last request (`measure.drain`). " +
			"A run is not checked if a fault never ends, after a fatal data loss (see `recovers`), or if the queue has no consumer or is down at the end. `nines hunt` applies this check to every queue.",
	}
}

func drained(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	a, healed := accountOf(o, args), contract.LastHealing(o)
	q := experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Undecided}
	hasWork := len(a.Entries) > 0 && (a.pushes || a.Polled)
	if q.Missing = healed == sim.Never || o.Ruined() || !hasWork; q.Missing {
		return q
	}
	if !a.up || !a.Serving {
		q.Missing, q.Unknown = true, true
		return q
	}
	if count, oldest := a.stranded(healed, o.End); count > 0 {
		q.Verdict = experiments.Violated
		q.Reason = fmt.Sprintf("all faults had ended by %v, but at %v queue %q was not delivering %s of its messages; the oldest was published at %v",
			healed, o.End, args["system"], words.Grouped(count), oldest.Published)
	} else if a.emptyAfter(healed.Add(o.End.Sub(healed)/2)) != sim.Never {
		q.Verdict = experiments.Holds
	}
	return q
}

// stranded counts the messages that the queue has passed over. A sound queue takes the oldest
// message that is not hidden, so however long its backlog is, it passes over none.
func (a account) stranded(healed, end sim.Time) (count int64, oldest *protocol.Entry) {
	patience := 2*a.visibility + 2*time.Second // for slow clocks, and the pause after a refusal
	passed := a.FoundNone
	if a.pushes && a.idle(max(healed, a.Deserted), end, patience) {
		passed = end
	}
	free := a.unblocked()
	for i := range slices.Backward(a.Entries) {
		e := &a.Entries[i]
		if e.Left == sim.Never && e.Open == 0 && passed.Sub(max(healed, e.Published, e.Ended, min(free[e.Message], end))) > patience {
			count, oldest = count+1, e
		}
		passed = max(passed, e.Taken)
	}
	return count, oldest
}

// unblocked returns when all older messages with the same key had left; nil if they need not.
func (a account) unblocked() map[ask.Value]sim.Time {
	if !a.ordered {
		return nil
	}
	free, left := make(map[ask.Value]sim.Time), make(map[uint64]sim.Time)
	for _, e := range a.Entries {
		free[e.Message], left[e.Key] = left[e.Key], max(left[e.Key], e.Left)
	}
	return free
}

// idle tells whether no worker has had a message for so long before the end.
func (a account) idle(healed, end sim.Time, patience time.Duration) bool {
	return !slices.ContainsFunc(a.Entries, func(e protocol.Entry) bool {
		return e.Open > 0 || end.Sub(max(healed, e.Ended)) <= patience
	})
}

// emptyAfter returns the first moment from a time on at which the queue had no message, or sim.Never.
func (a account) emptyAfter(from sim.Time) sim.Time {
	for i := range a.Entries {
		e := &a.Entries[i]
		if e.Published > from {
			break
		}
		from = max(from, e.Left)
	}
	return from
}

func drainTime() *experiments.Measure {
	return &experiments.Measure{
		Name: "drain-time", Args: []experiments.Arg{measures.System, measures.Percentile, measures.When}, Unit: experiments.Span, Whole: true, Once: true,
		Check: measures.CheckAfter, Evaluate: draining,
		Clause:  "the PERCENTILE time until SYSTEM was empty WHEN was VALUE",
		Label:   "PERCENTILE time until SYSTEM is empty WHEN",
		Title:   "PERCENTILE time to drain the backlog",
		Example: "drain-time(jobs)",
		Doc: "The time from the end of the last fault or traffic surge until the queue is first empty. It is reported as the mean or a percentile across runs. " +
			"To measure from a specific fault or surge, name it: `drain-time(jobs, after sale)`. " +
			"Messages that a worker is processing count as still in the queue, but dead letters do not.\n\n" +
			"If the queue is not empty when a run ends, that run's time is unknown, so the mean cannot meet an expectation that sets an upper limit. " +
			"Percentiles treat such a run as censored, that is, as longer than was observed (Kaplan and Meier, 1958). " +
			"No messages arrive during `measure.drain` (the extra time at the end of a run), so make the measurement itself last until the queue is empty.",
	}
}

func draining(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	from, spells := calm(o, args["when"]), []experiments.Spell(nil)
	empty := accountOf(o, args).emptyAfter(from)
	if from <= o.End {
		spells = append(spells, experiments.Spell{Length: min(empty, o.End).Sub(from), Ended: empty != sim.Never})
	}
	switch {
	case args["percentile"] != "":
		return experiments.Quantity{Unit: experiments.Recovery, Spells: spells}
	case len(spells) == 0 || !spells[0].Ended:
		return experiments.Quantity{Unit: experiments.Span, Missing: true, Unknown: len(spells) > 0}
	}
	return experiments.Quantity{Unit: experiments.Span, Num: int64(spells[0].Length)}
}

// calm returns the end of a fault or a surge, or of the last of all; sim.Never if there is none.
func calm(o *experiments.Observation, when string) sim.Time {
	var ends []sim.Time
	if when != "" {
		for _, w := range o.Windows(when) {
			ends = append(ends, w.From)
		}
	} else {
		for _, p := range o.Episodes {
			ends = append(ends, p.To)
		}
		for _, name := range o.Scenario.SurgeNames() {
			ends = append(ends, calm(o, "after "+name))
		}
	}
	if len(ends) == 0 {
		return sim.Never
	}
	return slices.Max(ends)
}
