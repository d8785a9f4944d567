package laws

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
)

// The times of a run in which a kind says that it has settled.
const (
	slowTimer = "20s" // the value of each key that is a time
	struck    = 8 * time.Second
	watched   = 8 * time.Second // after it has settled, and before the fault ends
)

// foresight gives each timer a slow value, and lets a fault outlast it. Once the kind has said
// that nothing can change any more, the same share of the requests must be served until the end.
func (s *Suite) foresight() {
	for _, u := range s.setups {
		base := s.smallSetup(u)
		s.settle(u, "the defaults", base, s.full)
		for _, k := range s.keys {
			if !slices.Contains(k.values, "300ms") || len(readable(k.Param, slowTimer)) == 0 || !s.triesTimer(u, k) {
				continue
			}
			settings := slices.Concat(base, s.opening(k))
			if w := s.witnesses[k]; w != nil { // the keys without which it does not act
				for _, c := range w.beside {
					settings = slices.Concat(settings, s.opening(c.key), []string{s.setting(c)})
				}
			}
			if s.full || !k.tuning() || k.parent != nil { // the others are the times of fast protocols, whose runs are costly
				s.settle(u, k.path, append(settings, s.setting(choice{k, slowTimer})), false)
			}
		}
	}
}

// triesTimer tells whether a timer is tried in a setup. Helpers differ in their own timers, so one
// is enough for those of the kind. A node pool changes what the timers of a deployment do.
func (s *Suite) triesTimer(u setup, k *key) bool {
	if u.isPooled() {
		return s.full && strings.HasPrefix(k.path, "deploy.")
	}
	return u.helper() == "" || slices.Equal(u, s.setups[len(s.setups)-1])
}

func (s *Suite) settle(u setup, name string, settings []string, allFaults bool) {
	text := threeZones.text(12, "0s", "1h")
	for _, site := range threeZones.sites {
		settings = append(slices.Clip(settings), "load.at-"+site+"={users: 1, keys: uniform(3), reads: 100%}")
	}
	if s.try(text, settings...).err != nil { // its operations may have other names
		settings = append(settings, "load.at-A.reads=~", "load.at-B.reads=~", "load.at-C.reads=~")
	}
	for _, b := range s.finiteFaults(text, settings) {
		kind, target := b.entries[0].Key.Text, b.entries[0].Value.Text
		killsStore := kind == "kill" && target == store
		if allFaults || kind == usualFault && !killsStore || s.full && kind == "crash" {
			t := s.try(text, append(slices.Clip(settings), b.setting(time.Hour), "faults.blow.at="+sim.FormatDuration(struck))...)
			s.note(u.name("%s with %s", b.name, name), s.unsettled(t))
		}
	}
}

// unsettled says so if the share that is served changes after the world has said that it cannot.
func (s *Suite) unsettled(t *trial) string {
	if t.err != nil {
		return t.err.Error()
	}
	scenario := t.file.Variants[0]
	w := scenario.Build(sim.Options{Seed: 1, Limits: sim.Limits{Events: 40 * eventsMax}})
	defer w.Engine.Close()
	changed, giveUp := sim.Time(struck), sim.Time(5*time.Minute)
	var o experiments.Outlook
	for now := changed.Add(2 * time.Second); ; now = now.Add(time.Second) {
		if w.Engine.Run(now) != nil || now > giveUp {
			return "" // it is too slow to tell
		}
		o = experiments.Outlook{}
		for _, one := range w.Outlooks(changed) {
			o = o.Join(one)
		}
		if harm, ok := scenario.Faults[0].Harm.(experiments.Settling); ok {
			o = o.Join(harm.Outlook(changed))
		}
		if o.Until == sim.Never || scenario.Faults[0].Kind.Gradual {
			return "" // year skips nothing then
		}
		if o.Until <= now && !o.Counting && o.Cold == 0 && (o.ExpiresTo <= now || o.ExpiresFrom > giveUp) {
			break
		}
	}
	settled, length, waiting := w.Engine.Now(), max(watched, 3*o.Cycle), o.Queued
	end := settled.Add(2*length + 50*time.Second)
	if w.Engine.Run(end.Add(2*time.Second)) != nil {
		return ""
	}
	for _, one := range w.Outlooks(changed) {
		waiting -= one.Queued / 2
	}
	early, n := servedIn(w, settled, settled.Add(length))
	late, _ := servedIn(w, end.Add(-length), end)
	mean := (early + late) / 2
	if math.Abs(early-late) <= 0.1+4*math.Sqrt(2*mean*(1-mean)/n) || waiting < 0 { // it has said that requests pile up
		return ""
	}
	return fmt.Sprintf("its outlook says that nothing changes after %v, but it serves %.0f%% then and %.0f%% at %v in %v", settled, 100*early, 100*late, end, t)
}

// servedIn returns the share of the requests of a span that succeeded, and how many there were.
func servedIn(w *experiments.World, from, to sim.Time) (share, offered float64) {
	for _, g := range w.Groups {
		entries := g.Journal().Since(from)
		for _, e := range entries[:len(entries)-len(g.Journal().Since(to))] {
			if offered++; e.Outcome == ask.OK {
				share++
			}
		}
	}
	return share / max(1, offered), max(1, offered)
}
