package grade

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/judge"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/sim"
	"nines/sim/words"
)

// The values of Grade.Status.
const (
	Passed    = "passed"    // every goal is met
	Failed    = "failed"    // a goal is not
	Undecided = "undecided" // the runs do not tell, or were stopped
	Refused   = "refused"   // something was changed that may not be
	Invalid   = "invalid"   // the file is no scenario that can be run
)

// Grade is what became of a handed-in file. A terminal can print all its texts.
type Grade struct {
	Status  string        `json:"status"`
	Reasons []string      `json:"reasons,omitempty"` // why it did not pass, one line each
	Changes []string      `json:"changes,omitempty"` // the allowed ones, as "path: before → after"
	Goals   []Goal        `json:"goals,omitempty"`   // in the order of the trials; none if nothing was run
	Digest  report.Digest `json:"digest,omitempty"`  // of the runs; 0 if there were none
	Remarks []string      `json:"remarks,omitempty"` // what was assumed or left out
}

// Goal is an expectation of the challenge in one trial, or its limit on machines.
type Goal struct {
	Trial  string `json:"trial,omitempty"` // empty if it is of no single one
	Text   string `json:"text"`
	Status string `json:"status"`        // met, failed or undecided
	Found  string `json:"found"`         // what came out, with its interval
	Why    string `json:"why,omitempty"` // it is undecided, and what would decide it
}

// Name returns the text, after the trial if there is one.
func (g Goal) Name() string { return strings.TrimPrefix(g.Trial+": "+g.Text, ": ") }

// Judge grades the file raw, which errors call name. Of the options, Seed, Workers,
// Interrupted and Progress count.
func Judge(challenge *experiments.File, name string, raw []byte, reg *experiments.Registry, o run.Options) (g Grade) {
	defer func() {
		if thrown := recover(); thrown != nil { // of a kind of system, while it reads its options
			g = Without(Invalid, fmt.Sprint("panic: ", thrown))
		}
	}()
	if course.ChallengeOf(challenge) == nil {
		return Without(Invalid, challenge.BaseName()+" has no challenge")
	}
	h, err := read(challenge, name, raw, reg)
	if err != nil {
		return invalid(name, err)
	}
	exam, err := h.exam()
	switch reasons := h.refusals(exam); {
	case len(reasons) > 0:
		g = Without(Refused, reasons...)
	case err != nil:
		g = invalid(name, err)
	default:
		g = execute(h.challenge, exam, run.Options{Seed: o.Seed, Workers: o.Workers, Interrupted: o.Interrupted, Progress: o.Progress})
	}
	g.Changes = lines(h.allowed())
	if h.warning != "" {
		g.Remarks = append(g.Remarks, h.warning)
	}
	return g
}

// Without returns the grade of a file without results.
func Without(status string, reasons ...string) Grade {
	return Grade{Status: status, Reasons: lines(reasons)}
}

// invalid tells errors with their lines. Those in the teacher's file have none, because
// the student would look for them in the wrong place.
func invalid(name string, err error) Grade {
	all, ok := errors.AsType[*document.Errors](err)
	if !ok {
		first, _, _ := strings.Cut(err.Error(), "\n") // a stack follows a panic
		return Without(Invalid, first)
	}
	var reasons []string
	for _, one := range all.List {
		reason := strings.TrimSuffix(one.Message+"; "+one.Hint, "; ")
		if one.File == name && one.Line > 0 {
			reason = fmt.Sprintf("line %d: %s", one.Line, reason)
		}
		reasons = words.Once(reasons, reason)
	}
	return Without(Invalid, reasons...)
}

func execute(c *course.Challenge, exam *experiments.File, o run.Options) Grade {
	result, err := run.Execute(exam, o)
	switch {
	case errors.Is(err, sim.ErrInterrupted):
		return Without(Undecided, "the runs were stopped")
	case err != nil:
		return invalid(exam.Name, err)
	}
	g := Grade{Status: Passed, Digest: report.Digest(result.Digest)}
	if hidden := report.Unfulfilled(result); hidden != "" {
		g.Remarks = []string{line(hidden)}
	}
	if count, status := machines(exam), run.Met; c.Machines > 0 {
		if count > c.Machines {
			status = run.Failed
		}
		g.add(Goal{Text: c.MachinesGoal(), Found: fmt.Sprint(count)}, status)
	}
	for _, v := range result.Variants {
		for _, x := range v.Expectations {
			goal := Goal{Text: x.Text, Found: found(v.Metrics[x.Metric]), Why: x.Why}
			if len(c.Trials) > 0 {
				goal.Trial = v.Scenario.Name
			}
			g.add(goal, x.Status)
			if doubt := v.Metrics[x.Metric].Doubt(); x.Status == run.Undecided && doubt != "" { // the value alone would look like a pass
				g.Reasons = append(g.Reasons, line(doubt))
			}
		}
		if why := line(judge.WhyNotJudged(v.Scenario)); why != "" && !slices.Contains(g.Reasons, why) {
			g.Reasons = append(g.Reasons, why)
		}
	}
	return g
}

func (g *Grade) add(goal Goal, status run.Status) {
	goal.Status = status.String()
	g.Goals = append(g.Goals, goal)
	if status == run.Met {
		return
	}
	g.Reasons = append(g.Reasons, line(fmt.Sprintf("%s %s (result: %s)", goal.Name(), [...]string{run.Undecided: "is undecided", run.Failed: "is not met"}[status], goal.Found)))
	if status == run.Failed {
		g.Status = Failed
	} else if g.Status == Passed {
		g.Status = Undecided
	}
}

// machines returns how many there are in the trial that has the most.
func machines(exam *experiments.File) (most int64) {
	for _, s := range exam.Variants {
		count := int64(0)
		for _, p := range s.Systems {
			if p.On == "" {
				count += p.Options.Places().At("")
			}
		}
		most = max(most, count)
	}
	return most
}

func found(m run.Metric) string {
	switch {
	case m.Expression.Unit() == experiments.Judgement:
		return report.Judged(m)
	case m.Runs == 0:
		return "no value"
	}
	value, low, high := report.Told(m)
	if low == "" {
		return value
	}
	return value + " [" + low + ", " + high + "]"
}

// A file may differ in thousands of places, and a value may be a whole book.
const linesMax, lineMax = 12, 300

func lines(texts []string) (all []string) {
	for i, text := range texts {
		if i == linesMax {
			return append(all, fmt.Sprintf("and %d more", len(texts)-i))
		}
		all = append(all, line(text))
	}
	return all
}

func line(text string) string {
	return short(document.Printable(strings.Join(strings.Fields(text), " ")), lineMax)
}

func short(text string, most int) string {
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most]) + "…"
	}
	return text
}
