package primary

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/measures"
)

const rpoName = "rpo"

// measuresOfFailover are those of what a fail-over costs.
func measuresOfFailover() []*experiments.Measure {
	fault := experiments.Arg{Name: "fault", Type: experiments.ArgFault}
	return []*experiments.Measure{
		lostWrites(),
		{Name: rpoName, Args: []experiments.Arg{measures.System, fault, measures.Percentile}, Unit: experiments.Span, Whole: true, Once: true, Histories: true, ByKeys: true, Evaluate: recoveryPoint, Values: recoveryPoints,
			Clause:  "fault FAULT lost VALUE of writes to SYSTEM (PERCENTILE RPO)",
			Label:   "PERCENTILE data loss window (RPO) of SYSTEM for FAULT",
			Title:   "PERCENTILE data loss window (RPO)",
			Example: "rpo(store, crash)",
			Doc: "The data loss window of a fault, which a recovery point objective (RPO) limits. It is the time from the " +
				"acknowledgement of the oldest lost write to the fault, or 0s if the fault lost no writes. If the fault occurs several times in a run, " +
				"the worst occurrence counts. A percentile is taken over the runs. If a restore also discards writes made after the fault, or a network fault cuts off a primary whose later writes are lost, the window " +
				"extends to the last of those writes. Time in which that primary is paused or down does not count. A `leak` strikes when it kills the process. If the replicas lose their data one after another, the window ends with the last. " +
				"If several faults may have caused a loss, it counts for each of them, and the run says so. " +
				"A fault that only delays the replication loses nothing by itself: those writes count for the fault that then stops the primary. There is no value if data is still missing at the end of the run: see `restored`."},
		{Name: "failover", Args: []experiments.Arg{measures.System, fault, {Name: "step", Type: experiments.ArgText, Doc: "suspicion, decision, promotion or reroute"}}, Unit: experiments.Recovery, Whole: true,
			Check: checkFailover, Evaluate: failoverSteps, Values: failoverTimes,
			Clause:  "the failover of SYSTEM took VALUE from fault FAULT to STEP",
			Label:   "time from FAULT to STEP in SYSTEM",
			Title:   "time to STEP",
			Example: "failover(store, crash, promotion)",
			Doc: "The median time from a fault on the primary to a given step of the failover. The steps are `suspicion` (a standby " +
				"detects the failure), `decision` (a new primary is chosen), `promotion` (it starts serving) and `reroute` (DNS or the load balancer " +
				"changes its target). If the run ends or the fault recurs before the step, the time is treated as a lower bound (censored; Kaplan and Meier, 1958)."},
		{Name: "accuracy", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.Share, Whole: true,
			Evaluate: queryAccuracy,
			Clause:   "the failure detectors of SYSTEM had no false suspicion for VALUE of the time WHEN",
			Label:    "time without a false suspicion in SYSTEM WHEN",
			Title:    "time without a false suspicion",
			Example:  "accuracy(store)",
			Doc: "The share of time in which a standby's failure detector correctly considers the primary alive. It is averaged " +
				"over all standbys and arbiters, and only time with a running primary counts. This is Chen's query accuracy probability (Chen, Toueg and Aguilera, 2002)."},
		{Name: "mistaken", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.PerOperation, Counts: "s", Whole: true,
			Evaluate: mistakeLength,
			Clause:   "a false suspicion in SYSTEM lasted VALUE s on average WHEN",
			Label:    "length of a false suspicion in SYSTEM WHEN, s",
			Title:    "length of a false suspicion, s",
			Example:  "mistaken(store)",
			Doc: "The mean duration of a false suspicion, in seconds. During a false suspicion, a standby's failure detector " +
				"reports the primary as failed although it is running. This is Chen's mistake duration (Chen, Toueg and Aguilera, 2002)."},
	}
}

var failoverOrder = []string{"suspicion", "decision", "promotion", "reroute"}

func checkFailover(s *experiments.Scenario, args experiments.Arguments) error {
	if !slices.Contains(failoverOrder, args["step"]) {
		return fmt.Errorf("a failover has no step %q: its steps are suspicion, decision, promotion and reroute", args["step"])
	}
	return nil
}

func accountOf(o *experiments.Observation, system string) account { return o.Account(system).(account) }

func recoveryPoint(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Span, Missing: true}
	for _, point := range recoveryPoints(o, args) {
		q.Num, q.Missing = max(q.Num, int64(point)), !accountOf(o, args["system"]).known
	}
	q.Unknown = q.Missing && len(measures.Strikes(o, args["fault"])) > 0
	if args["percentile"] == "" {
		return q
	}
	spells := experiments.Quantity{Unit: experiments.Recovery, Missing: q.Unknown, Unknown: q.Unknown}
	if !q.Missing {
		spells.Spells = []experiments.Spell{{Length: q.Duration(), Ended: true}}
	}
	return spells
}

// failoverSteps looks for the first time after each strike that the step was
// taken, or the suspicion held.
func failoverSteps(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Recovery}
	for _, at := range measures.Strikes(o, args["fault"]) {
		spell := experiments.Spell{Length: min(at.Next, o.End).Sub(at.From)}
		for _, c := range o.Occurrences {
			if c.System == args["system"] && c.Event == args["step"] && c.From < at.Next && (c.From >= at.From || c.To > at.From) {
				spell = experiments.Spell{Length: max(0, c.From.Sub(at.From)), Ended: true}
				break
			}
		}
		q.Spells = append(q.Spells, spell)
	}
	return q
}

func failoverTimes(o *experiments.Observation, args experiments.Arguments) []time.Duration {
	return measures.Ended(failoverSteps(o, args))
}

// mistakes returns how often backups were mistaken in the parts of the run that
// the arguments speak of, for how long in all, and out of how much time with a primary.
func mistakes(o *experiments.Observation, args experiments.Arguments) (count int64, wrong, alive time.Duration) {
	for _, w := range o.Measured(args) {
		for _, reign := range accountOf(o, args["system"]).reigns {
			alive += max(0, min(reign.To, w.To).Sub(max(reign.From, w.From)))
		}
		for _, c := range o.Occurrences {
			if c.System == args["system"] && c.Event == "mistake" {
				wrong += max(0, min(c.To, w.To).Sub(max(c.From, w.From)))
				if w.From <= c.From && c.From < w.To {
					count++
				}
			}
		}
	}
	return count, wrong, alive
}

func queryAccuracy(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	backups := o.Scenario.System(args["system"]).Options.Places().Machines() - 1 + accountOf(o, args["system"]).arbiters
	_, wrong, alive := mistakes(o, args)
	all := backups * int64(alive)
	return experiments.Quantity{Unit: experiments.Share, Num: all - int64(wrong), Den: all}
}

func mistakeLength(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	count, wrong, _ := mistakes(o, args)
	return experiments.Quantity{Unit: experiments.PerOperation, Num: int64(wrong), Den: count * int64(time.Second)}
}
