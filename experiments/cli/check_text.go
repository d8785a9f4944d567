package cli

import (
	"cmp"
	"fmt"

	"nines/experiments/internal/present"
	"nines/experiments/recording"
	"nines/experiments/report"
	"nines/nodes/ask"
	"nines/sim/words"
	"nines/workloads/check"

	"github.com/jedib0t/go-pretty/v6/table"
)

// tellJudgement prints a verdict and the operations that show it.
func (a *app) tellJudgement(j *recording.Judgement) error {
	p := newPage(a.out)
	switch {
	case j.Rule == recording.All:
		tellLadder(p, j)
	case j.Levels != nil:
		tellIsolation(p, j)
	default:
		tellRule(p, j)
	}
	if j.Order != nil {
		p.Line("")
		p.Line("This order shows that it is %s:", cmp.Or(j.Strongest, j.Rule))
		p.Table(nil, operationRows(j.Order))
	}
	for _, note := range j.Notes {
		p.Line("")
		p.Paragraphs(note)
	}
	return p.Print()
}

func markOfStatus(p *present.Page, s check.Status) string {
	return p.Style.Mark([...]report.Mark{check.NoViolation: report.Good, check.Undecided: report.Doubtful, check.Violated: report.Bad}[s])
}

func operationRows(ops []recording.Testimony) (rows []table.Row) {
	for _, t := range ops {
		rows = append(rows, table.Row{fmt.Sprintf("  %d", t.Operation), t.Who, t.When, t.What})
	}
	return rows
}

// tellRule prints the verdict of one rule for single operations.
func tellRule(p *present.Page, j *recording.Judgement) {
	mark := markOfStatus(p, j.Status)
	switch j.Status {
	case check.NoViolation:
		p.Line("%s %s is %s: %s", mark, j.Name, j.Rule, words.Count(j.Operations, "operation"))
	case check.Undecided:
		p.Line("%s %s is undecided:", mark, j.Name)
		p.Paragraphs(j.Reason)
	case check.Violated:
		p.Line("%s %s is not %s:", mark, j.Name, j.Rule)
		tellWitness(p, j)
	}
}

func tellWitness(p *present.Page, j *recording.Judgement) {
	p.Paragraphs(j.Reason)
	p.Table(nil, operationRows(j.Witness))
	if j.Cycle == nil {
		return
	}
	var arrows []table.Row
	for _, d := range j.Cycle {
		arrows = append(arrows, table.Row{fmt.Sprintf("  #%v before #%v", ask.ID(d.From), ask.ID(d.To)), d.Why})
	}
	p.Line("They would have to form a cycle:")
	p.Table(nil, arrows)
}

// tellLadder prints the verdict of each rule, and why the history does not reach the next level.
func tellLadder(p *present.Page, j *recording.Judgement) {
	p.Line("%s %s %s: %s", markOfStatus(p, j.Status), j.Name, standing(j), words.Count(j.Operations, "operation"))
	var levels []table.Row
	for _, l := range j.Levels {
		says := l.Status.String()
		if l.Status != check.Violated {
			says = cmp.Or(l.Reason, says)
		}
		levels = append(levels, table.Row{"  " + markOfStatus(p, l.Status) + " " + l.Rule, says})
	}
	p.Table(nil, levels)
	if j.Witness != nil {
		p.Line("")
		p.Line("It is not %s:", j.Explains)
		tellWitness(p, j)
	}
}

// standing says between which two levels a history stands.
func standing(j *recording.Judgement) string {
	violated := j.Witness != nil
	switch {
	case j.Strongest != "" && violated:
		return "is " + j.Strongest + ", but not " + j.Explains
	case j.Strongest != "":
		return "is " + j.Strongest
	case violated:
		return "is not " + j.Explains
	}
	return "is undecided"
}

// tellIsolation prints the verdict at each level, and the transactions that break the rule.
func tellIsolation(p *present.Page, j *recording.Judgement) {
	is := [...]string{check.NoViolation: "is " + j.Rule, check.Undecided: "is undecided", check.Violated: "is not " + j.Rule}[j.Status]
	p.Line("%s %s %s: %s", markOfStatus(p, j.Status), j.Name, is, words.Count(j.Operations, "transaction"))
	var levels, arrows, witness []table.Row
	for _, l := range j.Levels {
		levels = append(levels, table.Row{"  " + markOfStatus(p, l.Status) + " " + l.Rule, cmp.Or(l.Anomaly, l.Status.String())})
	}
	for _, d := range j.Cycle {
		arrows = append(arrows, table.Row{fmt.Sprintf("  T%v -%s-> T%v", ask.ID(d.From), d.Kind, ask.ID(d.To)), d.Why})
	}
	for _, t := range j.Witness {
		witness = append(witness, table.Row{fmt.Sprintf("  T%v", ask.ID(t.Operation)), t.Who, t.When, t.What})
	}
	p.Table(nil, levels)
	p.Line("")
	if arrows != nil {
		p.Paragraphs(j.Anomaly + ":")
		p.Table(nil, arrows)
	} else if j.Reason != "" {
		p.Paragraphs(j.Reason)
	}
	if witness != nil {
		p.Line("")
		p.Table(nil, witness)
	}
	if j.Reason != "" {
		p.Line("")
	}
	p.Paragraphs(j.Rule + ": " + j.LookedFor)
}
