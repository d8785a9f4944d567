package lent

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"gonum.org/v1/gonum/stat/distuv"

	"nines/experiments"
	"nines/experiments/systems/internal/shared"
	"nines/network"
	protocol "nines/nodes/storage/lent"
	"nines/sim"
	"nines/sim/dist"
)

// Advice warns of settings, loads and faults that will not do what their author expects.
func (o *options) Advice(s *experiments.Scenario) string {
	name := s.NameOf(o)
	var all []string
	tooLow := o.threshold != nil && *o.threshold > 0 && *o.threshold <= o.Needed
	if tooLow && o.Needed < o.Pieces {
		all = append(all, fmt.Sprintf("no file is ever repaired, because a file with fewer than %d "+
			"fragments cannot be read. Raise `threshold` above `needed`, or set it to 0 to disable repair.", o.Needed))
	}
	// A grace of 0s is no oversight.
	if o.night != nil && o.night.share > 0 && o.Grace > 0 && o.nightOutlastsGrace() && o.settings().Repair.Below > o.Needed {
		all = append(all, fmt.Sprintf("devices are offline at night for longer than the grace period of "+
			"%s, so the broker treats their fragments as missing, and may rebuild them every night.", sim.FormatDuration(o.Grace)))
	}
	if o.cheats != nil && o.cheats.trick == protocol.Guess && o.audit.Every == 0 {
		all = append(all, "with trick: guess, devices start cheating after their first audit, but audits are disabled. Set trick: drop.")
	}
	if lost := o.lostAtFirst(); lost >= 0.5 {
		all = append(all, fmt.Sprintf("cheating devices have already discarded their fragments when the run begins, "+
			"so about %.0f of the initial files are lost before any audit. Raise `pieces`, or set trick: guess.", lost))
	}
	if o.life != nil && dist.Deviation(o.life) == 0 && shared.Mean(o.life) < s.Window.To.Sub(sim.Start) {
		all = append(all, fmt.Sprintf("all owners leave at the same instant, after %s. For owners who leave one by one, write life: exponential(%[1]s).", sim.FormatDuration(shared.Mean(o.life))))
	}
	for _, l := range s.Loads {
		if share := shared.Beyond(&l, o.Files); l.Calls == name && l.Reads > 0 && share > 0.01 && o.Files > 0 {
			all = append(all, fmt.Sprintf("about %.0f%% of the keys of workload %q have no file at the start, "+
				"so reading them succeeds without contacting a device. Raise `files`, or use fewer keys.", 100*share, l.Name))
		}
		if needed := o.duration(s, &l); l.Calls == name && needed > l.Deadline {
			all = append(all, fmt.Sprintf("an operation of workload %q may take %v even in an idle system, but its deadline is %v.", l.Name, needed.Round(time.Millisecond), l.Deadline))
		}
	}
	for _, f := range s.Faults {
		if !f.Kind.Traits.Corrupts() || len(f.Target.Groups) == 0 {
			continue
		}
		meant := s.Machines(f.Target.Groups[0])
		hits := func(role string) bool {
			return slices.ContainsFunc(s.Machines(experiments.Selector{Name: name + "." + role}), func(m string) bool { return slices.Contains(meant, m) })
		}
		if devices := hits(device); devices && !o.real() {
			all = append(all, fmt.Sprintf("fault %q has no effect on devices that store no real data. Set fidelity: bytes.", f.Name))
		} else if !devices && hits(broker) {
			all = append(all, fmt.Sprintf("fault %q has no effect on the broker, whose database is not stored as real data. Only the fault `amnesia` destroys it.", f.Name))
		}
	}
	return strings.Join(all[:min(3, len(all))], " Also, ")
}

// lostAtFirst returns how many of the first files have too few good pieces, on average.
func (o *options) lostAtFirst() float64 {
	if o.cheats == nil || o.cheats.trick == protocol.Guess {
		return 0
	}
	good := distuv.Binomial{N: float64(o.Pieces), P: 1 - float64(o.cheats.share*o.cheats.loses)}
	return float64(o.Files) * good.CDF(float64(o.Needed-1))
}

// nightOutlastsGrace tells whether a usual night has a device written off. Without a goodbye, the
// grace period begins at the last check-in of the evening, and lasts until the next one is late.
func (o *options) nightOutlastsGrace() bool {
	length := shared.Mean(o.night.length)
	if o.goodbye {
		return length > o.Grace
	}
	return min(length+o.CheckIn, o.night.every) > max(o.Grace, o.Silence())
}

// duration estimates how long an operation of a load takes if it meets the longest distances.
func (o *options) duration(s *experiments.Scenario, l *experiments.Load) time.Duration {
	from := []experiments.Site{{Name: cmp.Or(l.Site, experiments.Internet), Machines: 2}}
	trips, pieces := s.LongestTrip(from, o.broker)+2*s.LongestTrip(from, o.Replicas), o.Needed
	if l.Reads < 1 {
		trips, pieces = trips+s.LongestTrip(from, o.broker), o.Pieces
	}
	speed := min(o.line, max(1, cmp.Or(s.Topology.Capacity.Card, network.CardDefault)/pieces))
	return trips + time.Duration(dist.Saturate(min(float64(year), float64(o.PieceSize())/float64(speed)*1e9)))
}
