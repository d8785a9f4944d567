package activity

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/history"
)

// OperationsMax is the size of the largest history that is recorded. A larger one is not
// sampled, because a part of a history would not explain its verdicts.
const OperationsMax = 30

// History is a small history of one run, with the verdicts of some checks.
type History struct {
	All        int64 // the number of operations; if it exceeds OperationsMax, nothing else is known
	Users      []User
	Operations []Operation // user by user
	Checks     []Check
}

// User is a client of a workload.
type User struct {
	Load   string
	Number int64 // from 1, as in a script
}

// Operation is an operation as its user saw it.
type Operation struct {
	User     int           // an index into History.Users
	From, To time.Duration // since the start of the run
	Outcome  ask.Outcome
	Verb     string // "write"
	Key      string // "3", or "3, 5" if it has several
	Argument string // the value that was sent, if any
	Result   string // the response in a word or two, if it says more than the outcome
	Machine  string // that was asked, if the user has also asked another
	IsMarked bool   // it is in the witness of the check that is marked
}

// Check is the verdict of one rule.
type Check struct {
	Rule       string
	Verdict    experiments.Verdict
	IsUntested bool // it holds, but the check did not compare the steps of the users
	IsMarked   bool // it is the last check with a witness
}

// The tags of the samples of a history. They are stored, and must not change.
const (
	tagHistory   = 1
	tagUser      = 2
	tagLoad      = 3
	tagVerb      = 4
	tagKey       = 5
	tagArgument  = 6
	tagResult    = 7
	tagMachine   = 8
	tagOperation = 9 // plus the flags
)

// The flags of an operation: one bit, with the outcome in the bits above it.
const (
	witnessed = 1 << iota
	perOutcome
)

// The stored codes of outcomes and verdicts are their places in these lists.
var (
	outcomes = []ask.Outcome{ask.OK, ask.Fail, ask.Unknown}
	verdicts = []Check{
		{Verdict: experiments.Undecided}, {Verdict: experiments.Holds}, {Verdict: experiments.Violated},
		{Verdict: experiments.Holds, IsUntested: true},
	}
)

// operationSamples is a rough number of samples per operation, including its words and its user.
const operationSamples = 10

// HistorySeries returns the series that records the history behind a check in the first run.
func HistorySeries(e experiments.Expression) experiments.Series {
	return experiments.Series{Name: e.Text + " by operation", Expression: e, Of: operations, Most: OperationsMax * operationSamples, First: true}
}

// Subject returns the workload or the system whose history a HistorySeries records.
func Subject(s experiments.Series) string {
	if args := s.Expression.Measure.Args; len(args) > 0 {
		return s.Expression.Args[args[0].Name]
	}
	return s.Expression.Text
}

// operations encodes a history as samples, user by user. It returns nil for an empty one.
func operations(e experiments.Expression, o *experiments.Observation) []experiments.Sample {
	var t sampleWriter
	all := e.Measure.History(o, e.Args)
	switch {
	case len(all) == 0:
		return nil
	case len(all) > OperationsMax:
		t.put(tagHistory, 0, int64(len(all)))
		return t
	}
	q := o.Scenario.Evaluate(e, o)
	// A check that holds has an obstacle only if it did not compare the steps of the users.
	verdict := Check{Verdict: q.Verdict, IsUntested: q.Verdict == experiments.Holds && q.Obstacle != ""}
	t.put(tagHistory, int64(slices.Index(verdicts, verdict)), int64(len(all)))
	byUser := func(a, b history.Op) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Client, b.Client))
	}
	all = slices.SortedStableFunc(slices.Values(all), byUser)
	for i, op := range all {
		if i == 0 || byUser(all[i-1], op) != 0 {
			t.put(tagUser, 0, int64(op.Client%math.MaxInt64)+1)
			t.text(tagLoad, op.Group)
		}
		flags := int64(slices.Index(outcomes, op.Outcome)) * perOutcome
		if slices.ContainsFunc(q.Witness, func(w history.Op) bool { return w.ID == op.ID }) {
			flags += witnessed
		}
		t.put(tagOperation+flags, int64(op.Invoke.Sub(sim.Start)), int64(min(op.Return, o.End).Sub(op.Invoke)))
		t.words(&op)
		asksAnother := func(other history.Op) bool { return byUser(op, other) == 0 && other.Node >= 0 && other.Node != op.Node }
		if op.Node >= 0 && slices.ContainsFunc(all, asksAnother) {
			t.text(tagMachine, o.Machines[op.Node])
		}
	}
	return t
}

// words encodes what an operation asked for, and what it returned.
func (t *sampleWriter) words(op *history.Op) {
	teller := history.Teller{Key: "key"}
	t.text(tagVerb, op.Verb.Name)
	keys := strconv.FormatUint(op.Key, 10)
	for _, key := range op.More {
		keys += ", " + strconv.FormatUint(key, 10)
	}
	t.text(tagKey, keys)
	switch {
	case op.Verb == ask.CompareAndSet:
		t.text(tagArgument, teller.Value(op.Old)+" → "+teller.Value(op.Arg))
	case op.Verb.Mutates && op.Arg != ask.Nil:
		t.text(tagArgument, teller.Value(op.Arg))
	}
	if op.Outcome == ask.OK && (op.Verb.Returns || op.Mismatch) {
		t.text(tagResult, teller.Answer(op))
	}
}

// Judged is the samples of a HistorySeries, and the name of its rule.
type Judged struct {
	Rule    string
	Samples []experiments.Sample
}

// ReadHistory decodes what several checks recorded of one history. It marks the witness of the last check
// that has one. So checks that are listed from strong to weak get the witness that refutes them all.
func ReadHistory(all []Judged) (h History) {
	var checks []Check
	marked := -1
	for i, judged := range all {
		one, check := readHistory(judged.Samples)
		check.Rule = judged.Rule
		checks = append(checks, check)
		if slices.ContainsFunc(one.Operations, func(op Operation) bool { return op.IsMarked }) {
			h, marked = one, i
		} else if i == 0 {
			h = one
		}
	}
	if marked >= 0 {
		checks[marked].IsMarked = true
	}
	h.Checks = checks
	return h
}

// readHistory decodes one series. Like Read, it skips invalid samples.
func readHistory(samples []experiments.Sample) (h History, verdict Check) {
	for _, s := range samples {
		user, at := len(h.Users)-1, len(h.Operations)-1
		switch {
		case s.X < 0 || s.Num < 0: // never written
		case s.Den == tagHistory && s.X < int64(len(verdicts)):
			h.All, verdict = s.Num, verdicts[s.X]
		case s.Den == tagUser:
			h.Users = append(h.Users, User{Number: s.Num})
		case user < 0: // all other samples need a user
		case s.Den == tagLoad:
			h.Users[user].Load += letters(s.Num)
		case isValidOperation(s):
			flags := s.Den - tagOperation
			h.Operations = append(h.Operations, Operation{
				User: user, From: time.Duration(s.X), To: time.Duration(s.X + s.Num),
				Outcome: outcomes[flags/perOutcome], IsMarked: flags&witnessed != 0,
			})
		case at < 0: // all other samples need an operation
		case s.Den == tagVerb:
			h.Operations[at].Verb += letters(s.Num)
		case s.Den == tagKey:
			h.Operations[at].Key += letters(s.Num)
		case s.Den == tagArgument:
			h.Operations[at].Argument += letters(s.Num)
		case s.Den == tagMachine:
			h.Operations[at].Machine += letters(s.Num)
		case s.Den == tagResult:
			h.Operations[at].Result += letters(s.Num)
		}
	}
	return h, verdict
}

// isValidOperation reports whether a sample is an operation whose end time does not overflow.
func isValidOperation(s experiments.Sample) bool {
	hasOperationTag := s.Den >= tagOperation && s.Den < tagOperation+int64(len(outcomes))*perOutcome
	return hasOperationTag && s.X+s.Num >= 0
}
