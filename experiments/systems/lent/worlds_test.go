package lent_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
	"nines/experiments/systems/lent"
	"nines/nodes/ask"
	"nines/sim/tier"
)

// smallWorld has fast timers, so that a minute of trouble has nights, departures, audits and
// repairs. After healing, while no zone sleeps, each file is read twice.
const smallWorld = `
sites: {A: <3|4>, B: 4, C: <3|5>}
links: {default: "lognormal(5ms, 0.8)"}
systems:
  pool: {kind: lent, files: 6, size: <3B|700B|40kB|40kB>, line: <100kB/s|1MB/s>, fidelity: bytes,
    <needed: 1, pieces: 3|needed: 2, pieces: 5, threshold: 4|needed: 3, pieces: 5|needed: 2, pieces: 4, write: 2>,
    <|household: 2, |household: 3, one-per-owner: false, >check-in: <1s|3s>, timeout: 1s, grace: <0s|4s|10s>,
    repair: {delay: <0s|exponential(2s)>, every: <0s|0s|7s>, parallel: <1|16>},
    cheats: {share: <10%|20%|35%>, loses: <30%|100%>, trick: <drop|garble|garble|guess>},
    audit: {every: <2s|5s>, memory: <3|10>, score: 70%, strike: <true|false>}
    <||, life: exponential(200s)|, night: {length: "uniform(2s, 10s)", every: 60s, zones: 2}, life: exponential(400s), goodbye: true>}
load:
  users: {calls: pool, open: 2/s, asks: {read: 65%, write: 30%, delete: 5%}, keys: uniform(<2|6>), deadline: 5s, to: 60s}
PROOFfaults:
  trouble: {monkey: all, ambush: true, until: 60s}
  damage: {monkey: pool.device, kinds: [rot, latent-error, amnesia, lost-writes, misdirected-writes, lying-sync], at-once: 2, until: 60s}
  away: {<crash: pool.broker|crash: B|partition: C|kill: pool.broker|amnesia: C|pause: pool.broker>, at: <5s|25s>, for: <2s|20s>}
  forget: {amnesia: <pool.device1|pool.device1|pool.device2|pool.device2|pool.device3|pool.device4|pool.device5|pool.broker>, at: 40s, for: 1s}
measure: {to: 111s, drain: 5s, report: [intact(pool), linearizable(pool)]}
`

const worldFiles = 6

func randomWorld(n uint64) string {
	var proof strings.Builder
	for key := range worldFiles {
		fmt.Fprintf(&proof, "  proof%d: {calls: pool, deadline: 5s, script: [{at: 105s, read: %[1]d}, {at: 110.5s, read: %[1]d}]}\n", key)
	}
	return mutation.Choose(strings.Replace(smallWorld, "PROOF", proof.String(), 1), n)
}

// No read returns wrong or stale bytes. After healing, each file with enough good pieces is read,
// and no other.
func TestRandomWorlds(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	c := mutation.Explore(t, 40, 10_000, func(w *mutation.World) string {
		text := randomWorld(w.Number)
		s := w.Decode(registry, text)[0]
		o := w.Run(s)
		w.CountEvents(o, "")
		h, _ := lent.TruthOf(o, "pool")
		for what, had := range map[string]bool{"cheat": h.Cheated != nil, "read": h.Reads > 0, "survivor": h.Kept.Last() > 0} {
			if had {
				w.Seen[what]++
			}
		}
		return judge(s, o, text)
	})
	c.Require(c.Worlds/5, sights...)
}

var sights = []string{"cheat", "read", "survivor", "repair", "write-off", "bad-piece", "disqualification", "departure", "loss"}

func judge(s *experiments.Scenario, o *experiments.Observation, text string) string {
	h, state := lent.TruthOf(o, "pool")
	// A broker without its database says that there is no such file.
	forgot := strings.Contains(text, "amnesia: pool.broker")
	for _, e := range s.Asked {
		if q := e.Evaluate(o); q.Defined() && q.Verdict != experiments.Holds && (e.Measure.Name == "intact" || !forgot) {
			return fmt.Sprintf("%s is %v: %s", e.Text, q, q.Reason)
		}
	}
	var unread, kept int64
	for key := range worldFiles {
		if proof := o.Load(fmt.Sprint("proof", key)).Operations; proof[0].Outcome != ask.OK && proof[1].Outcome != ask.OK {
			unread++
		}
	}
	for _, step := range h.Kept {
		if step.At < o.Load("proof0").Operations[0].Invoke {
			kept = step.Value
		}
	}
	// Owners still leave, so a file may be lost while the proof runs.
	least, most := h.Stored.Last()-kept, h.Stored.Last()-h.Kept.Last()+state.Doomed
	switch {
	case unread > most || unread < least && !forgot:
		return fmt.Sprintf("%d files cannot be read, but %d to %d are lost", unread, least, most)
	case state.Short > 0 && state.Repairs == 0 && !strings.Contains(text, "life") && !strings.Contains(text, "every: 7s"):
		return fmt.Sprintf("nobody repairs: %+v", state)
	}
	return ""
}
