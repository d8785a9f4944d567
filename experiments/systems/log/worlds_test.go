package log_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim/tier"
)

// smallWorld has four seconds of trouble, and short timers. After healing, more records are published.
const smallWorld = `
sites: {A: 1, B: 1, C: 1}
links: {default: {latency: "lognormal(<1ms|4ms>, 0.8)"<||, loss: 1%|, duplicate: 5%>}}
<||clocks: {offset: "normal(0s, 300ms)"}>
systems:
  events: {kind: log, brokers: <3|3|4|5>, partitions: <1|2|3>, min-insync: 2, controllers: <1|3|3>, election: 150ms, broker-session: <300ms|600ms>, broker-heartbeat: 100ms,
    lag-time: <200ms|1s>, request-timeout: <200ms|1s>, delivery-timeout: <500ms|4s>, linger: <0s|5ms>, in-flight: <1|5>, disk: <100us|"exponential(3ms)">, STORAGE,
    groups: {
      billing: {consumers: <1|2|3>, commit: <auto, commit-interval: 300ms|after>, poll-records: <3|500>, session: 600ms, heartbeat: 150ms, initial-delay: <0s|200ms>,
        backoff: 100ms, calls: {db: {timeout: 200ms}}}<||, mail: {service: "exponential(5ms)", commit: after, poll-records: 5, poll-interval: 400ms, session: 1s, heartbeat: 200ms}>}}
  db: {kind: register, replicas: 3}
load:
  users: {calls: events, open: 30/s, keys: uniform(20), deadline: <300ms|5s>, to: 4s}
  <|others: {at: B, calls: events, open: 10/s, keys: uniform(20), to: 4s}>
  proof: {calls: events, open: 4/s, keys: uniform(20), deadline: 4s, from: 11s, to: 16s}
faults:
  FAULTS
  consumer: {<crash|kill|pause>: events.billing1, at: <700ms|2s>, for: <20ms|1s>}
measure: {to: 16s, drain: 10s, report: [drains(events), lost(events), duplicates(events), reordered(events), ghosts(events), reused-offsets(events),
  repeated(events), "count(new-leader, events)", "count(truncated, events)", "count(unclean-election, events)", linearizable(db)]}
`

// claims are what a log with acks: all and min-insync: 2 survives, each with its storage.
var claims = [][2]string{
	// Anything that keeps the disks, if every record is synced.
	{"sync: true, eligible-leaders: <true|false>", `trouble: {monkey: all, ambush: true, until: 4s}
  leader: {<crash|kill|pause>: events.partition1.leader, at: <710ms|2s>, for: <20ms|1s>}`},
	// Anything that keeps the page caches.
	{"write-back: <300ms|30s>, eligible-leaders: <true|false>", `trouble: {monkey: all, ambush: true, until: 4s, kinds: [kill, pause, slow, partition, one-way, bridge, ring, degrade, clock-jump, clock-drift, slow-disk, stuck-disk]}
  leader: {<kill|pause>: events.partition1.leader, at: <710ms|2s>, for: <20ms|1s>}`},
	// One broker that loses its page cache or its disk, while no other restarts.
	{"write-back: <300ms|30s>", `trouble: {monkey: all, ambush: true, until: 4s, kinds: [pause, slow, partition, one-way, bridge, ring, degrade, clock-jump, clock-drift, slow-disk, stuck-disk]}
  controller: {<crash|kill>: events.controller.leader, at: <600ms|2.2s>, for: <20ms|1s>}
  <|alone: {pause: events.broker2+events.broker3, at: 1s, for: 1.5s}>
  victim: {<crash|crash|amnesia>: events.broker<1|1|2>, at: <710ms|2s|2.4s>, for: <20ms|1s>}`},
}

func TestRandomWorlds(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	c := mutation.Explore(t, 30, 10_000, func(w *mutation.World) string {
		claim := claims[w.Number%uint64(len(claims))]
		s := w.Decode(registry, mutation.Choose(strings.NewReplacer("STORAGE", claim[0], "FAULTS", claim[1]).Replace(smallWorld), w.Number))[0]
		return judge(s, w.Run(s), w.Seen)
	})
	c.Require(c.Worlds/100, slices.Sorted(maps.Keys(c.Seen))...)
}

func judge(s *experiments.Scenario, o *experiments.Observation, seen map[string]uint64) string {
	for i, e := range s.Asked {
		switch q := e.Evaluate(o); {
		case e.Measure.Histories: // it is there so that they are kept
		case i >= 6:
			seen[e.Text] += uint64(min(q.Num, 1))
		case !q.Defined() || q.Num > 0 || q.Unit == experiments.Judgement && q.Verdict != experiments.Holds:
			return fmt.Sprintf("%s is %v: %s", e.Text, q, q.Reason)
		}
	}
	// The store is a witness apart from the ledger: it has taken every record that was confirmed.
	written, served := make(map[ask.Value]bool), 0
	for _, op := range o.Asked("db") {
		written[op.Arg.Operation()] = written[op.Arg.Operation()] || op.Outcome == ask.OK
	}
	for _, op := range o.Asked("events") {
		if op.Outcome == ask.OK && !written[op.Arg] || op.Outcome == ask.Fail && written[op.Arg] {
			return fmt.Sprintf("the store contradicts %v", op)
		}
		if op.Group == "proof" && op.Outcome == ask.OK {
			served++
		}
	}
	if served == 0 && len(o.Load("proof").Operations) > 2 {
		return "after healing, nothing is confirmed"
	}
	return ""
}
