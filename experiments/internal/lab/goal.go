package lab

import (
	"fmt"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/course/grade"
	"nines/experiments/internal/present/language"
)

// Goal is something that a challenge demands. Trial and Text are those of its grade.Goal.
type Goal struct {
	Trial string `json:"trial"` // empty if it is of no single one
	Text  string `json:"text"`  // as the scenario has it
	Words Text   `json:"words"`
}

// goalsOf returns the goals of a challenge, in the order of its trials.
func goalsOf(file *experiments.File, c *course.Challenge, reg *experiments.Registry) (goals []Goal) {
	if c.Machines > 0 {
		words := inBoth(func(l language.Language) string {
			return l.Format("{1}: {2}", l.Format("Machines, without load balancers"), l.Format(relations["<="], fmt.Sprint(c.Machines)))
		})
		goals = append(goals, Goal{Text: c.MachinesGoal(), Words: words})
	}
	exam, err := grade.Exam(file, reg)
	if err != nil { // the goals have no meaning then, and a check tells why
		for _, text := range c.Goal {
			goals = append(goals, Goal{Text: text, Words: Text{text, text}})
		}
		return goals
	}
	labels := course.LabelsOf(file.Tree)
	for _, trial := range exam.Variants {
		for _, x := range trial.Expectations {
			goal := Goal{Text: x.Text}
			goal.Words = inBoth(func(l language.Language) string { return sayGoal(l, subjectsIn(l, exam, labels), x) })
			if len(c.Trials) > 0 {
				goal.Trial = trial.Name
			}
			goals = append(goals, goal)
		}
	}
	return goals
}

// sayGoal says an expectation in words: "Availability (users at A, during partition): at least 99%".
func sayGoal(l language.Language, s language.Subjects, x experiments.Expectation) string {
	if x.Expression.Unit() == experiments.Judgement {
		return sayCheck(l, s, x)
	}
	e := x.Expression
	title, omitted := l.Brief(e)
	details := arguments(l, s, e, omitted)
	// A title may leave out what a goal must not: which statistic is meant, and the author's thresholds.
	for _, arg := range e.Measure.Args {
		value := e.Args[arg.Name]
		if language.IsThreshold(arg) && value != arg.Default {
			details = append(details, arg.Name+" = "+value)
		}
	}
	switch {
	case e.IsMeanLife() || e.Unit() == experiments.Between:
		details = append(details, l.Format("mean"))
	case e.Unit() == experiments.Recovery && e.Args["percentile"] == "":
		details = append(details, l.Format("median"))
	}
	return l.Format("{1}: {2}", withDetails(l, title, details), sayBound(l, x))
}

var relations = map[string]string{"=": "exactly {1}", "<": "less than {1}", "<=": "at most {1}", ">": "more than {1}", ">=": "at least {1}"}

// sayBound says what is demanded of a number, with the value as its author wrote it.
func sayBound(l language.Language, x experiments.Expectation) string {
	value := strings.TrimSpace(x.Text[strings.LastIndexAny(x.Text, "<=>")+1:])
	switch {
	case x.Tolerance > 0:
		return value
	case x.Relation == "=" && x.Value == 0:
		return l.Format("none allowed")
	}
	return l.Format(relations[x.Relation], value)
}

// sayCheck says a pass/fail check. One that has no statement is called by its name.
func sayCheck(l language.Language, s language.Subjects, x experiments.Expectation) string {
	e := x.Expression
	statement, isKnown := statements[e.Measure.Name]
	var limit string
	var others []experiments.Arg
	for _, arg := range e.Measure.Args {
		switch {
		case isKnown && arg.Type == experiments.ArgSpan:
			limit = e.Args[arg.Name]
		case e.Args[arg.Name] != arg.Default:
			others = append(others, arg)
		}
	}
	said := l.Format("The check “{1}” passes", e.Measure.Name)
	if isKnown {
		said = l.Format(statement, limit)
	}
	said = withDetails(l, said, arguments(l, s, e, others))
	if x.Not {
		return l.Format("This must be violated: {1}", said)
	}
	return said
}

func withDetails(l language.Language, text string, details []string) string {
	if len(details) == 0 {
		return text
	}
	list := details[0]
	for _, detail := range details[1:] {
		list = l.Format("{1}, {2}", list, detail)
	}
	return l.Format("{1} ({2})", text, list)
}

// statements say what holds if a check passes, by the name of its measure. {1} is its time limit.
var statements = map[string]string{
	"linearizable":        "Operations are linearizable",
	"sequential":          "Operations are sequentially consistent",
	"causal":              "Operations are causally consistent",
	"read-your-writes":    "Clients see their own writes",
	"monotonic-reads":     "No client reads an older value after a newer one",
	"monotonic-writes":    "Clients see the writes of each writer in order",
	"writes-follow-reads": "Clients who see a write also see what its writer had read",
	"cap-available":       "Every request to a running machine succeeds during the partition",
	"recovers":            "Clients are served again within {1} after the last fault",
	"converges":           "Replicas agree within {1} after the last fault and the last write",
	"strong-convergence":  "Replicas with the same updates have the same state",
	"exact-counts":        "Counters count each operation exactly once",
	"add-wins":            "An add wins over a concurrent remove",
	"exact-siblings":      "Replicas keep exactly the concurrent values",
	"invariants":          "The protocol keeps its invariants",
	"restored":            "Lost data is restored",
	"intact":              "No read returns damaged data",
	"replicated":          "Readable blocks return to full replication",
	"finished":            "Every job finishes",
	"correct":             "Every finished job has the right output",
	"strict-serializable": "Transactions are strictly serializable",
	"serializable":        "Transactions are serializable",
	"snapshot-isolation":  "Transactions have snapshot isolation",
	"read-committed":      "Transactions see only their own and committed writes",
	"bank":                "Transfers neither create nor destroy money",
	"atomic-commit":       "All participants of a transaction reach the same outcome",
	"resolves":            "No transaction stays in doubt",
	"all-or-nothing":      "Every order is wholly done or wholly undone",
	"ends":                "Every order comes to an end",
	"at-most-once":        "No operation takes effect twice",
	"drains":              "The backlog is cleared after the last fault",
	"pages-in-time":       "Every outage longer than {1} causes a page within that time",
}
