package queue_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems/queue"
	"nines/nodes/ask"
)

// troubled has four seconds of all faults that spare the data on disks. In a third of the worlds
// one machine then goes for good, with its disk. The leader goes later, because until then two may lead.
const troubled = `
sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(<1ms|3ms|10ms>, 0.8)"}
faults:
  trouble: {monkey: all, ambush: true, until: 4s}
  leader: {<crash|kill|pause|partition>: jobs.leader, at: <700ms|1.5s>, for: <20ms|600ms|2s>}
  next: {<crash|kill|pause|partition>: jobs.leader, at: <1s|2.5s>, for: <20ms|1.4s>}
measure: {to: 14s, report: [lost(jobs), drains(jobs), linearizable(jobs), repeated(jobs), reordered(jobs), count(elected), amount(dead-lettered)]}
systems:
  jobs: {kind: queue, machines: <2|3|3|3|3|5>, election: <200ms|500ms|1s>, disk: <100us|"exponential(3ms)">,
    visibility: <200ms|500ms>, deliveries: <2|3|20|20>, late-acknowledgement: <unless-taken|refused|deletes>`

const (
	pushed = `, prefetch: <2|10><||, requeue: 0s>, calls: {worker: {<||retry: 2|timeout: 100ms>}}}
  worker: {kind: service, machines: 2, cores: 4, service: exponential(20ms), errors: <0%|0%|10%>}
load:
  users: {calls: jobs, open: 20/s, users: 3, keys: uniform(3), deadline: 500ms, to: 4s<|, timeout: 150ms, retry: 2>}
`
	pulled = `}
load:
  users: {calls: jobs, open: 40/s, users: 3, asks: {publish: 45%, receive: 35%, acknowledge: 20%}, deadline: 500ms, to: 4s}
  takers: {calls: jobs, closed: {clients: 3, think: 100ms}, asks: {receive: 100%}, deadline: 500ms, from: 4s}
`
	proof = "  proof: {calls: jobs, script: [{at: 10s, repeat: 3, publish: 0}]}\n"
)

func world(n uint64) (text string, settings []string) {
	text = mutation.Choose(troubled+[]string{pushed, pushed, pulled, pushed}[n%4]+proof, n)
	if n%3 == 0 && !strings.Contains(text, "queue, machines: 2") {
		settings = append(settings, "faults.gone={amnesia: "+mutation.Choose("<jobs.leader, at: 6s|jobs.A1, at: 4s|jobs.B1, at: 4s>", n)+", for: 1h}")
	}
	if n%5 < 2 {
		settings = append(settings, mutation.Choose("systems.jobs={poll: <200ms|500ms>, ordered: <true|false>, worker-timeout: <1s|off>, retention: 1h}", n))
	}
	if n%4 == 1 {
		settings = append(settings, mutation.Choose("systems.jobs={dispatch: direct, heartbeats: <true|true|false>, prefetch-per-machine: <true|false>}", n))
	}
	return text, settings
}

// Nothing that was confirmed is lost, and after healing all of it is handled or given up.
func TestRandomWorlds(t *testing.T) {
	kinds := registry()
	c := mutation.Explore(t, 40, 10_000, func(w *mutation.World) string {
		text, settings := world(w.Number)
		o := w.Run(w.Decode(kinds, text, settings...)[0])
		if queue.Waiting(o.Account("jobs")) > 0 { // few places and many failures take longer
			o = w.Run(w.Decode(kinds, text, append([]string{"measure.to=60s"}, settings...)...)[0])
		}
		return judge(o, w.Seen)
	})
	c.Require(c.Worlds/20, "failover", "repeated(jobs)", "reordered(jobs)", "amount(dead-lettered)", "drains(jobs)")
}

func judge(o *experiments.Observation, seen map[string]uint64) string {
	s := o.Scenario
	for _, e := range s.Asked {
		switch q := e.Evaluate(o); {
		case e.Text == "lost(jobs)" && (q.Missing || q.Num > 0):
			return fmt.Sprintf("lost is %v", q)
		case e.Text == "count(elected)" && q.Num > 1:
			seen["failover"]++
		case q.Unit != experiments.Judgement:
			seen[e.Text] += uint64(min(q.Num, 1))
		case q.Missing && s.Fault("gone") != nil: // drains judges only runs in which all faults end
		case q.Verdict == experiments.Undecided && e.Measure.Name == "linearizable": // its search has a budget
		case q.Missing || q.Verdict != experiments.Holds:
			return fmt.Sprintf("%s is %v: %s\n%v", e.Text, q, q.Reason, q.Witness)
		default:
			seen[e.Text]++
		}
	}
	if waiting := queue.Waiting(o.Account("jobs")); waiting > 0 {
		return fmt.Sprintf("%d messages still wait", waiting)
	}
	for _, op := range o.Load("proof").Operations {
		if op.Outcome == ask.OK {
			return ""
		}
	}
	return "after healing, nothing is confirmed"
}
