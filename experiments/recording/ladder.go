package recording

import (
	"fmt"
	"slices"

	"nines/nodes/ask"
	"nines/workloads/check"
	"nines/workloads/history"
)

// All stands for every rule that applies to a history, in the place of the name of one.
const All = "all"

// Request says what is asked about a history.
type Request struct {
	Rule  string // the name of a rule, or All; empty: the strictest one for the history
	Steps int64  // that a search may take for each key; 0 means check.DefaultBudget
	Order bool   // if the history passes, give an order of its operations that proves it
}

// Judge answers the request for a history of a file. The errors are those of RuleFor.
func (r Request) Judge(file string, in *history.Import) (Judgement, error) {
	rule, err := RuleFor(in, r.Rule)
	if err != nil {
		return Judgement{}, err
	}
	var j Judgement
	if r.Rule == All && !isIsolation(rule) { // a judgement of transactions always has all levels
		j, rule = judgeLadder(file, in, r.Steps)
	} else {
		j = Judge(file, in, rule, r.Steps)
	}
	if r.Order && j.holds(rule.Name) {
		j.prove(in, rule, r.Steps)
	}
	return j, nil
}

// holds reports whether the judgement has found no violation of a rule.
func (j *Judgement) holds(rule string) bool {
	i := slices.IndexFunc(j.Levels, func(l Level) bool { return l.Rule == rule })
	if i >= 0 {
		return j.Levels[i].Status == check.NoViolation
	}
	return j.Rule == rule && j.Status == check.NoViolation
}

const (
	linearizable = "linearizable"
	sequential   = "sequential"
	causal       = "causal"
)

// ladder has the rules of which each implies the next.
var ladder = []string{linearizable, sequential, causal}

// causalForms are the rules that order writes by real time, each with its form in the textbook's order.
// Only linearizable implies them. Causal implies all other session guarantees.
var causalForms = map[string]string{
	"read-your-writes": "read-your-writes-causal",
	"monotonic-reads":  "monotonic-reads-causal",
}

// implies reports whether a rule of the ladder implies another rule.
func implies(strong, weak string) bool {
	if causalForms[weak] != "" {
		return strong == linearizable
	}
	return !slices.Contains(ladder[:slices.Index(ladder, strong)+1], weak)
}

// judgeLadder holds a history against all rules for single operations. The reason and the witness are
// those of the weakest rule of the ladder that does not hold. strongest is the first one that does.
func judgeLadder(file string, in *history.Import, steps int64) (all Judgement, strongest check.Rule) {
	var levels []Level
	worst, untested := check.NoViolation, false
	for _, rule := range check.Rules() {
		j := judgeOne(file, in, rule, steps)
		level := Level{Rule: rule.Name, Verdict: j.Verdict, Status: j.Status, Reason: j.Reason}
		// The weaker checks take only reads and writes of unique values.
		if j.Status == check.Undecided && strongest.Name != "" && implies(strongest.Name, rule.Name) {
			level = Level{Rule: rule.Name, Verdict: verdictOf(check.NoViolation), Reason: "it follows from " + strongest.Name}
		}
		switch {
		case !slices.Contains(ladder, rule.Name):
		case level.Status == check.NoViolation && strongest.Name == "":
			strongest = rule
		case level.Status == check.Violated, level.Status == check.Undecided && all.Status != check.Violated:
			all = j
		}
		if all.Name == "" {
			all = j
		}
		levels, worst = append(levels, level), max(worst, level.Status)
		if rule.Name == sequential { // it is the strictest rule that follows a client
			untested = j.Untested
		}
	}
	if all.Status != check.NoViolation {
		all.Explains = all.Rule
	}
	all.Rule, all.Status, all.Verdict, all.Levels, all.Strongest = All, worst, verdictOf(worst), levels, strongest.Name
	all.Untested = untested
	all.Notes = all.notesOnLadder()
	return all, strongest
}

const (
	untestedNote = "No client read after another operation of its own, so the rules that follow a client tested nothing."
	touchingNote = "A client began an operation at the very instant of its last answer. " +
		"The rule linearizable takes the two as concurrent, and the other rules take them in the client's order."
)

func realTimeNote(rule string) string {
	return fmt.Sprintf("The rule %s orders writes by real time. In the textbook's order, %s, it holds.", rule, causalForms[rule])
}

// notesOnLadder explains the verdicts that seem to contradict each other.
func (j *Judgement) notesOnLadder() (notes []string) {
	if j.Untested {
		notes = append(notes, untestedNote)
	}
	if j.holds(linearizable) && j.Status == check.Violated {
		return append(notes, touchingNote)
	}
	for _, l := range j.Levels {
		if l.Status == check.Violated && j.holds(causalForms[l.Rule]) {
			notes = append(notes, realTimeNote(l.Rule))
		}
	}
	return notes
}

// notesOnRule is notesOnLadder for the verdict of one rule.
func (j *Judgement) notesOnRule(in *history.Import, steps int64) []string {
	if j.Untested {
		return []string{untestedNote}
	}
	for _, rule := range check.Rules() {
		if j.Status == check.Violated && rule.Name == causalForms[j.Rule] && rule.Judge(in.History, steps).Status == check.NoViolation {
			return []string{realTimeNote(j.Rule)}
		}
	}
	return nil
}

// orderedMax is the length of the longest history for which an order is given. Nobody reads more.
const orderedMax = 200

// prove adds the order that proves a rule, or a note on why there is none.
func (j *Judgement) prove(in *history.Import, rule check.Rule, steps int64) {
	if rule.Name != linearizable && rule.Name != sequential {
		j.Notes = append(j.Notes, "An order is shown only for linearizable and sequential, which demand one order for all clients.")
		return
	}
	if len(in.History) > orderedMax {
		j.Notes = append(j.Notes, fmt.Sprintf("An order is shown only for a history of at most %d operations.", orderedMax))
		return
	}
	order, found := rule.Order(in.History, steps)
	if !found {
		j.Notes = append(j.Notes, "The search for an order to show reached the limit of --steps.")
		return
	}
	j.Order = testimonies(in, order)
	if slices.ContainsFunc(in.History, func(op history.Op) bool { return op.Outcome != ask.OK }) {
		j.Notes = append(j.Notes, "The order leaves out the operations that failed, and those without an answer that it does not need.")
	}
}
