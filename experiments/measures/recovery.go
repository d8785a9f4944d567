package measures

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/measure"
)

// Strike is one time that a fault struck, and when the next one does.
type Strike struct{ From, Next sim.Time }

// Strikes returns when a fault struck, in order. An occurrence that found no target does not count.
func Strikes(o *experiments.Observation, fault string) (all []Strike) {
	for _, p := range o.Episodes {
		if p.Fault != fault || p.Missed {
			continue
		}
		if len(all) > 0 {
			all[len(all)-1].Next = p.From
		}
		all = append(all, Strike{p.From, sim.Never})
	}
	return all
}

// Ended returns the lengths of those that are over, from short to long.
func Ended(q experiments.Quantity) (lengths []time.Duration) {
	for _, spell := range q.Spells {
		if spell.Ended {
			lengths = append(lengths, spell.Length)
		}
	}
	slices.Sort(lengths)
	return lengths
}

// recoveryTimes follows each client from each strike on.
func recoveryTimes(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Recovery}
	for _, at := range Strikes(o, args["fault"]) {
		for _, name := range args.Loads() {
			ops := o.Load(name).Operations
			if o.Gathered {
				ops = *experiments.Gathered[*[]ask.Entry](o, firstsOf(name, args))
			}
			q.Spells = append(q.Spells, clientSpells(o, ops, at)...)
		}
	}
	return q
}

// clientSpells returns one for each client that asked between two strikes, in
// the order in which they first did.
func clientSpells(o *experiments.Observation, ops []ask.Entry, at Strike) (spells []experiments.Spell) {
	position := make(map[int64]int)
	for _, op := range ops {
		if op.Invoke < at.From || op.Invoke >= at.Next {
			continue
		}
		client := int64(op.Client)
		i, asked := position[client]
		if !asked {
			i = len(spells)
			position[client] = i
			spells = append(spells, experiments.Spell{Length: min(at.Next, o.End).Sub(at.From)})
		}
		if op.Outcome == ask.OK && !spells[i].Ended {
			spells[i] = experiments.Spell{Length: op.Return.Sub(at.From), Ended: true}
		}
	}
	return spells
}

func recoveredTimes(o *experiments.Observation, args experiments.Arguments) []time.Duration {
	return Ended(recoveryTimes(o, args))
}

func goodput(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation}
	for _, w := range o.Measured(args) {
		q.Den += w.To.Sub(w.From).Microseconds()
		if o.Gathered {
			var sum experiments.Sum
			for _, load := range args.Loads() {
				o.Tally(successes.tally(load, args)).AddTo(&sum, w)
			}
			q.Num += sum.Over(1) * time.Second.Microseconds()
			continue
		}
		for _, op := range joined(args, func(load string) []ask.Entry { return measure.Within(o.Load(load).Operations, w, 0) }) {
			if op.Succeeded() {
				q.Num += time.Second.Microseconds()
			}
		}
	}
	return q
}
