package sharded_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
)

// smallWorld has three seconds of trouble. After healing, one transaction writes every key.
const smallWorld = `
sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(<1ms|3ms>, 0.8)"}
<||clocks: {offset: "normal(0s, 300ms)"}>
systems:
  db: {kind: sharded, shards: <1|2|3|3|4>, replicas: <1|1|3>, coordinators: <1|2|3>, coordinator-replicas: <1|1|3>, by: <hash|range>,
    isolation: <read-committed|snapshot|serializable|serializable>, balance: <20|100>, disk: <100us|"exponential(3ms)">,
    recovery: <100ms|400ms>, timeout: <150ms|400ms>, deadlock-timeout: 20ms<||, lock-timeout: 0s|, lock-timeout: 50ms>}
load:
  users: {calls: db, open: 40/s, keys: uniform(6), touches: <2|3>, deadline: 400ms, to: 3s<||, timeout: 150ms, retry: 2>,
    asks: {<list-append: 100%|transfer: 70%, audit: 30%|list-append: 40%, transfer: 30%, audit: 10%, read: 5%, write: 5%, write-many: 5%, compare-and-set: 5%|read: 30%, write: 20%, read-many: 20%, write-many: 20%, compare-and-set: 10%>}}
  <|lockers: {calls: db, script: [LOCKERS]}>
  proof: {calls: db, script: [{at: 6s, repeat: 3, write-many: [0, 1, 2, 3, 4, 5]}, {at: 6.5s, repeat: 3, read-many: [0, 1, 2, 3, 4, 5]}]}
faults:
  trouble: {monkey: all, ambush: true, until: 3s}
  coordinator: {<crash|kill|pause>: db.coordinator1.leader, at: <700ms|1.5s>, for: <20ms|1s>}
  shard: {<crash|kill|pause>: db.shard1.leader, at: <710ms|2s>, for: <20ms|700ms>}
measure: {to: 7s, report: [atomic-commit(db), resolves(db), read-committed(db)]}
`

// lockers returns transactions that lock, read and append, without changing any balance.
func lockers(world uint64) string {
	var steps []string
	draws := sim.Key(world).At(0, 0)
	for i := range 20 {
		steps = append(steps, fmt.Sprintf("{at: %dms, user: %d, transaction: l(%d) r(%d) w(%d)}", 140*(i+1), i+1, draws.Below(6), draws.Below(6), draws.Below(6)))
	}
	return strings.Join(steps, ", ")
}

// promised returns the rules that a world must keep.
func promised(text string, s *experiments.Scenario) []string {
	all := []string{"atomic-commit(db)", "resolves(db)", "read-committed(db)"}
	transacts := s.Transacts("db")
	if strings.Contains(text, "read-committed,") && transacts {
		return all
	}
	all = append(all, "snapshot-isolation(db)")
	if strings.Contains(text, "transfer") && !strings.Contains(text, "lockers") {
		all = append(all, "bank(db)")
	}
	if strings.Contains(text, "isolation: snapshot") && transacts {
		return all
	}
	if all = append(all, "serializable(db)", "strict-serializable(db)"); !transacts {
		all = append(all, "linearizable(db)")
	}
	return all
}

func TestRandomWorlds(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	c := mutation.Explore(t, 60, 10_000, func(w *mutation.World) string {
		text := mutation.Choose(strings.Replace(smallWorld, "LOCKERS", lockers(w.Number), 1), w.Number)
		asked := append(promised(text, w.Decode(registry, text)[0]), sights...)
		s := w.Decode(registry, text, `measure.report=["`+strings.Join(asked, `", "`)+`"]`)[0]
		return judge(s, w.Run(s), w.Seen)
	})
	c.Require(c.Worlds/30, sights...)
}

var sights = []string{"blocked(db)", "aborts(db, presumed)", "aborts(db, deadlock)", "aborts(db, write-conflict)", "aborts(db, read-conflict)", "aborts(db, rollback)", "aborts(db, timeout)"}

func judge(s *experiments.Scenario, o *experiments.Observation, seen map[string]uint64) string {
	skewed := s.Clocks.Offset != nil
	for _, p := range o.Episodes {
		skewed = skewed || strings.HasPrefix(p.As.Kind.Name, "clock")
	}
	for _, e := range s.Asked {
		switch q := e.Evaluate(o); {
		case skewed && (e.Measure.Name == "strict-serializable" || e.Measure.Name == "linearizable"):
		case q.Unit != experiments.Judgement:
			seen[e.Text] += uint64(min(q.Num, 1))
		case !q.Defined() && e.Measure.Name == "bank": // nothing has committed
		case q.Verdict == experiments.Undecided && e.Measure.Name == "linearizable": // its search has a budget, and the rule before says as much
		case !q.Defined() || q.Verdict != experiments.Holds:
			return fmt.Sprintf("%s is %v: %s\n%v", e.Text, q, q.Reason, q.Witness)
		default:
			seen[e.Text]++
		}
	}
	done := 0
	for _, op := range o.Load("proof").Operations {
		if op.Outcome == ask.OK {
			done++
		}
	}
	if done < 2 {
		return fmt.Sprintf("after healing, nothing commits:\n%v", o.Load("proof").Ops)
	}
	return ""
}
