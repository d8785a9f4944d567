package lab

import (
	"regexp"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/lab/steer"
	"nines/nodes/ask"
	"nines/workloads/history"
)

// Verdict is what became of a rule in a run.
type Verdict struct {
	Rule    string      `json:"rule"`
	Status  string      `json:"status"` // holds, violated or undecided
	At      Instant     `json:"at"`     // from when the witness is complete; without one, the end of the run
	Reason  Text        `json:"reason"`
	Witness []Operation `json:"witness"` // the last operations of it
	Omitted int64       `json:"omitted"`
}

const violated = "violated"

// noValue is how a reason quotes the value of a key that was never written. A translation keeps what is quoted.
var noValue = regexp.MustCompile(`\bnil\b`)

func verdictOf(rule string, q experiments.Quantity, seen *experiments.Observation) Verdict {
	v := Verdict{Rule: rule, Status: "undecided", At: instantOf(seen.End), Reason: Translated(q.Reason)}
	v.Reason.English = judge.DisplayReason(v.Reason.English)
	v.Reason.Chinese = noValue.ReplaceAllString(v.Reason.Chinese, "空值")
	switch judge.Examine(experiments.Expectation{}, q).Never() {
	case judge.Met:
		v.Status = "holds"
	case judge.Missed:
		v.Status = violated
	}
	if v.Status != violated || len(q.Witness) == 0 {
		return v
	}
	v.Omitted, v.At = int64(max(0, len(q.Witness)-operationsMax)), 0
	for i := range q.Witness {
		op := &q.Witness[i]
		if v.At = max(v.At, instantOf(min(op.Return, seen.End))); int64(i) >= v.Omitted {
			v.Witness = append(v.Witness, tell(op, seen))
		}
	}
	return v
}

// Operation is an operation as its client saw it.
type Operation struct {
	From      Instant `json:"from"`
	To        Instant `json:"to"`
	Load      string  `json:"load"`    // empty: it was made by hand
	Machine   string  `json:"machine"` // that was asked last
	Verb      string  `json:"verb"`
	Key       string  `json:"key"`
	Value     string  `json:"value"`   // that was written or read; "": none
	Outcome   string  `json:"outcome"` // ok, refused, unknown or waiting
	Reason    Text    `json:"reason"`  // why it is not ok
	Stale     bool    `json:"stale"`
	Late      bool    `json:"late"`      // the answer came after the deadline
	Declined  bool    `json:"declined"`  // the answer is a no, such as "sold out" or a rollback
	Fallback  bool    `json:"fallback"`  // a fallback gave the answer
	Storeless bool    `json:"storeless"` // the system has no store, so values mean nothing
	Words     string  `json:"words"`     // what was asked and answered, if it is no read or write of a value
}

func tell(op *history.Op, seen *experiments.Observation) Operation {
	told := Operation{
		From: instantOf(op.Invoke), To: instantOf(min(op.Return, seen.End)), Load: op.Group,
		Verb: op.Verb.Name, Key: strconv.FormatUint(op.Key, 10), Outcome: "unknown",
		Late: op.Late, Declined: op.Mismatch, Fallback: op.Degraded,
	}
	if steer.ByHand(op.Group) {
		told.Load = ""
	}
	if op.Node >= 0 && op.Node < int64(len(seen.Machines)) {
		told.Machine = seen.Machines[op.Node]
	}
	switch {
	case op.Return > seen.End:
		told.Outcome = "waiting"
	case op.Outcome == ask.OK:
		told.Outcome = "ok"
	case op.Outcome == ask.Fail:
		told.Outcome, told.Reason = "refused", Translated(op.Reason)
		told.Reason.English = judge.DisplayReason(told.Reason.English)
	default:
		told.Reason = Translated(op.Reason)
	}
	switch teller := (history.Teller{Key: "key"}); {
	case op.Verb == ask.Write:
		told.Value = op.Arg.String()
	case op.Verb != ask.Read || op.List != nil:
		told.Words = strings.Join(teller.Statements(op), "; ") + ": " + teller.Answer(op)
	case op.Result != ask.Nil:
		told.Value = op.Result.String()
	}
	load := seen.Scenario.Load(op.Group)
	told.Storeless = op.Result == ask.Nil && load != nil && seen.Scenario.Store(load.Calls) == ""
	return told
}
