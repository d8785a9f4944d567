package paxos_test

import (
	"fmt"
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim/tier"
)

// smallWorld has eight seconds of trouble. The quorums always intersect, most of them barely.
// The links stay bad, so the proof has many writes. It has one user, because proposers that
// compete owe no progress.
// Leases are left to the schedules of the protocol, because the monkey changes the speed of clocks.
const smallWorld = `
sites: {A: 1, B: 6}
links: {default: {latency: "lognormal(3ms, <0.2|1>)", loss: <0%|0%|2%>, duplicate: <0%|10%>, reorder: <0%|20%>}}
systems:
  store: {kind: paxos,
    <replicas: {A: 1}|replicas: {A: 1, B: 1}|replicas: {A: 1, B: 2}|replicas: {A: 1, B: 2}|replicas: {A: 1, B: 2}|replicas: {A: 1, B: 2}, accept-quorum: 1|replicas: {A: 1, B: 2}, prepare-quorum: 1|
     replicas: {A: 1, B: 3}|replicas: {A: 1, B: 3}, accept-quorum: 2|replicas: {A: 1, B: 3}, prepare-quorum: 2|
     replicas: {A: 1, B: 4}|replicas: {A: 1, B: 4}|replicas: {A: 1, B: 4}, accept-quorum: 2|replicas: {A: 1, B: 4}, prepare-quorum: 2|replicas: {A: 1, B: 6}, accept-quorum: 3>,
    <|||pre-vote: false, |check-quorum: false, |pre-vote: false, check-quorum: false, |proposers: any, ><||first: none, |prefer: A, >
    thrifty: <false|false|true>, announce: <false|true>, reads: <index|index|log>, batch: <2|256>, pipeline: <2|256>, linger: <0s|0s|5ms>,
    snapshots: <3|20|0>, deduplicate: <0|1000>, disk: <100us|exponential(5ms)>}
load:
  users: {calls: store, open: 25/s, asks: {read: 35%, write: 65%}, keys: uniform(3), to: 8s}
  proof: {calls: store, users: 1, open: 20/s, reads: 0%, keys: uniform(3), from: 11s}
faults:
  trouble: {monkey: store, ambush: true, until: 8s}
  leader: {<crash: store.leader|kill: store.leader|pause: store.leader|partition: [store.leader]|crash: store>, at: <1s|4s>, for: <100ms|2s>}
measure: {to: 12s, drain: 1s, report: [invariants(store), linearizable(store), lost(store)]}
`

// sights are events that enough worlds must have, or they would prove little.
var sights = []string{"preemption", "overwrite", "snapshot-installed", "handover"}

// No guarantee breaks and no write is lost. After healing, a new write is chosen.
func TestRandomWorlds(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	c := mutation.Explore(t, 100, 10_000, func(w *mutation.World) string {
		s := w.Decode(registry, mutation.Choose(smallWorld, w.Number))[0]
		o := w.Run(s)
		w.CountEvents(o, "")
		for _, e := range s.Asked {
			if q := e.Evaluate(o); !q.Defined() || q.Unit == experiments.Judgement && q.Verdict != experiments.Holds || q.Unit == experiments.Count && q.Num > 0 {
				return fmt.Sprintf("%s is %+v", e.Text, q)
			}
		}
		if !slices.ContainsFunc(o.Load("proof").Operations, func(e ask.Entry) bool { return e.Outcome == ask.OK }) {
			return "no write succeeds after healing"
		}
		return ""
	})
	c.Require(c.Worlds/20, sights...)
}
