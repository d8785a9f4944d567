package present

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file prints the exercises of a lesson. In a challenge, a student changes the permitted settings
// (Rules) until the scenario meets the goals. A Free rule permits any value; Wants and Limits describe the
// values that other rules permit.

// question prints what students are to predict. The lesson below it has the answer.
func (p *Page) question(f *experiments.File) {
	q := course.QuestionOf(f)
	if q == nil {
		return
	}
	p.Line("")
	p.Heading(p.Language.Text("predict first"))
	p.say(q.Ask)
	rows := make([]table.Row, len(q.Choices))
	for i, choice := range q.Choices {
		rows[i] = table.Row{fmt.Sprintf("  %c.", 'A'+i), p.Language.Text(choice)} // a choice may be a number
	}
	p.Table(nil, rows)
}

// challenge prints the task, goals and permitted changes of a scenario's challenge, so that a
// student can solve it without the lab.
func (p *Page) challenge(f *experiments.File) {
	c := course.ChallengeOf(f)
	if c == nil {
		return
	}
	p.Line("")
	p.Heading(p.Language.Text("the challenge"))
	p.say(c.Task)
	p.Line("")
	if c.Variant != "" {
		p.say(fmt.Sprintf("Only variant %q is graded.", c.Variant))
	}
	p.say("All these goals must be met:")
	if c.Machines > 0 {
		p.Line("  %s", c.MachinesGoal())
	}
	for _, goal := range c.Goal {
		p.Line("  %s", goal)
	}
	p.trials(f)
	p.Line("")
	p.say("Only these values may be changed:")
	rows := make([]table.Row, len(c.Rules))
	for i, rule := range c.Rules {
		rows[i] = table.Row{"  " + rule.Path, p.Language.Text("any value")}
		if !rule.Free() {
			rows[i][1] = rule.Wants()
			if p.Language == language.Chinese {
				rows[i][1] = rule.Limits()
			}
		}
	}
	p.Table(nil, rows)
	p.Line("")
	p.say("After a run, copy results/latest/scenario.yaml to mine.yaml, and change it. A solution may fail the lesson's own expectations. This command grades your copy:")
	p.Line("")
	p.Line("  %s", p.program.Command("grade", f.Name, "mine.yaml"))
}

// trials prints what each trial of a challenge changes.
func (p *Page) trials(f *experiments.File) {
	trials := course.At(f.Tree, "challenge.trials")
	if trials == nil || len(trials.Entries) == 0 {
		return
	}
	p.Line("")
	p.say("Each trial runs the scenario with changes of its own:")
	var rows []table.Row
	for _, trial := range trials.Entries {
		rows = append(rows, table.Row{"  " + trial.Key.Text, trial.Value.String()})
	}
	p.Table(nil, rows)
}
