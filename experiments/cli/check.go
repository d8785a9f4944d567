package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments/internal/platform/parallel"
	"nines/experiments/internal/platform/untrusted"
	"nines/experiments/internal/present"
	"nines/experiments/recording"
	"nines/experiments/report"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads/check"
	"nines/workloads/history"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"
)

func (a *app) checkCommand() *cobra.Command {
	var rules []string
	for _, r := range append(check.Rules(), check.Isolations()...) {
		rules = append(rules, r.Name)
	}
	rule, steps := rules[0], int64(check.DefaultBudget)
	command := &cobra.Command{
		Use:   "check FILE...",
		Short: "Check a recorded history for linearizability or serializability",
		Long: `Check a history (a log of client requests and responses) against a consistency
model. If the model is violated, print a minimal set of operations that shows it.
The history can come from any store, real or simulated.

The format is detected automatically: nines' own text format with one operation
per line, Jepsen's output (jepsen.log, history.txt, history.edn), the output of
nines trace --json, or witnesses.csv (the counterexamples) from a results folder. Use - for standard
input.

Reads, writes, appends and compare-and-set operations are checked separately for
each key, unless multi-key operations connect the keys. The models causal,
monotonic-writes and writes-follow-reads also track each client across keys.

Transactions, such as those of Jepsen's list-append test in EDN or JSON, are
checked at four isolation levels. The exit code refers to strict-serializable, or
to the level given by --rule. nines explain anomalies lists the anomalies that are
detected.

The exit code is 0 if the history satisfies the model, 1 if it violates it, 2 if a
file cannot be read, and 3 (undecided) if the search reached the limit of --steps
or the checker cannot handle the history. The output gives the reason.`,
		Example: `  nines check store/latest/history.edn
  nines check --rule read-your-writes run.jsonl
  nines check --rule snapshot-isolation list-append.json`,
		RunE: func(command *cobra.Command, files []string) error {
			i := slices.Index(rules, rule)
			switch {
			case len(files) == 0:
				return misused("check needs a file with a history\nnines check --help lists the supported formats")
			case i < 0:
				return unknown("rule", rule, rules)
			}
			if !command.Flags().Changed("rule") {
				return a.judge(files, "", steps)
			}
			return a.judge(files, rule, steps)
		},
	}
	flags := command.Flags()
	flags.Var(nameFlag(&rule), "rule", "the consistency model to check: "+strings.Join(rules, ", "))
	flags.Int64Var(&steps, "steps", steps, "limit the search to `N` steps per key")
	flags.BoolVar(&a.json, "json", false, "print one JSON document and nothing else")
	return command
}

// judge tells the verdict on each history; the worst one makes the exit code. Without
// the name of a rule, each history is held to the strictest one for it.
func (a *app) judge(files []string, ruleName string, steps int64) error {
	all, err := a.judgeEach(files, ruleName, steps)
	interrupted := errors.Is(err, sim.ErrInterrupted)
	if err != nil && (!interrupted || !a.json || len(all) == 0) {
		return err
	}
	worst := check.NoViolation
	for i := range all {
		worst = max(worst, all[i].Status)
	}
	a.code = [...]int{check.NoViolation: Met, check.Undecided: Undecided, check.Violated: Failed}[worst]
	if !a.json {
		return nil
	}
	return a.document(struct {
		Histories   []recording.Judgement `json:"histories"`
		Interrupted bool                  `json:"interrupted,omitempty"`
	}{all, interrupted})
}

// judgeEach prints each verdict as soon as it is known. After an error it returns those so far.
func (a *app) judgeEach(files []string, ruleName string, steps int64) ([]recording.Judgement, error) {
	all := []recording.Judgement{}
	for _, name := range files {
		if isShardFolder(name) {
			return all, onlyShard(name)
		}
		histories, err := parallel.Unless(a.interrupt.poll, func() ([]history.Import, error) { return a.histories(name) })
		if err != nil {
			return all, misused("%w", err)
		}
		before := len(all)
		for i := range histories {
			rule, err := recording.RuleFor(&histories[i], ruleName)
			if err != nil && i == len(histories)-1 && len(all) == before {
				return all, misused("%s: %w", name, err)
			} else if err != nil { // a run may have systems of both sorts
				a.say("%s: system %q is not checked: %v", name, histories[i].System, err)
				continue
			}
			for _, remark := range histories[i].Remarks {
				a.say("%s: %s", untrusted.Path(name), remark)
			}
			j, err := parallel.Unless(a.interrupt.poll, func() (recording.Judgement, error) {
				return recording.Judge(untrusted.Path(name), &histories[i], rule, steps), nil
			})
			if err != nil || a.interrupt.poll() {
				return all, fmt.Errorf("%w before the verdict on %s", sim.ErrInterrupted, untrusted.Path(name))
			}
			all = append(all, j)
			if a.json {
				continue
			}
			if err := a.tellJudgement(&j); err != nil {
				return all, err
			}
		}
	}
	return all, nil
}

func (a *app) histories(name string) ([]history.Import, error) {
	if name == stdin && !isPath(name) {
		return recording.Read(a.in)
	}
	return recording.Open(name)
}

// tellJudgement prints a verdict and the operations that show it.
func (a *app) tellJudgement(j *recording.Judgement) error {
	p := newPage(a.out)
	if j.Levels != nil {
		tellIsolation(p, j)
		return p.Print()
	}
	switch j.Status {
	case check.NoViolation:
		p.Line("%s %s is %s: %s", p.Style.Mark(report.Good), j.Name, j.Rule, words.Count(j.Operations, "operation"))
	case check.Undecided:
		p.Line("%s %s is undecided:", p.Style.Mark(report.Doubtful), j.Name)
		p.Paragraphs(j.Reason)
	case check.Violated:
		p.Line("%s %s is not %s:", p.Style.Mark(report.Bad), j.Name, j.Rule)
		p.Paragraphs(j.Reason)
		var rows []table.Row
		for _, t := range j.Witness {
			rows = append(rows, table.Row{fmt.Sprintf("  %d", t.Operation), t.Who, t.When, t.What})
		}
		p.Table(nil, rows)
	}
	return p.Print()
}

// tellIsolation prints the verdict at each level, and the transactions that break the rule.
func tellIsolation(p *present.Page, j *recording.Judgement) {
	mark := func(s check.Status) string {
		return p.Style.Mark([...]report.Mark{check.NoViolation: report.Good, check.Undecided: report.Doubtful, check.Violated: report.Bad}[s])
	}
	is := [...]string{check.NoViolation: "is " + j.Rule, check.Undecided: "is undecided", check.Violated: "is not " + j.Rule}[j.Status]
	p.Line("%s %s %s: %s", mark(j.Status), j.Name, is, words.Count(j.Operations, "transaction"))
	var levels, arrows, witness []table.Row
	for _, l := range j.Levels {
		levels = append(levels, table.Row{"  " + mark(l.Status) + " " + l.Rule, cmp.Or(l.Anomaly, l.Status.String())})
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
