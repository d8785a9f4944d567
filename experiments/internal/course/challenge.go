package course

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/param"
)

// Challenge asks students to change a scenario until it meets a goal.
type Challenge struct {
	Task     string
	Variant  string   // whose changes are laid over the scenario; empty: none
	Goal     []string // expectations; those of a single trial begin with its name and a colon
	May      []string // dotted paths that may be changed, with all that is below them
	Rules    []Rule   // one for each of May
	Trials   []string // the names of the situations in each of which the goal must be met
	Machines int64    // that all systems together may have; 0: any number

	written writtenChallenge
}

// Changeable are the parts of a scenario that variants, trials and students can change.
var Changeable = []string{"sites", "links", "clocks", "systems", "load", "faults", "measure"}

// ChallengeOf returns the challenge of a scenario, or nil.
func ChallengeOf(f *experiments.File) *Challenge { return ReadChallenge(new(document.Reader), f.Tree) }

// ChallengeKeys returns the keys of a challenge.
func ChallengeKeys() []param.Param { return new(writtenChallenge).Params() }

type writtenChallenge struct{ task, goal, may, machines, variant, trials, replications *document.Node }

// Params returns the keys of a challenge.
func (w *writtenChallenge) Params() []param.Param {
	return []param.Param{
		{Name: "task", Value: param.Node(&w.task, "text"), Needed: true, Doc: "what students are asked to do"},
		{Name: "goal", Value: param.Node(&w.goal, "list or map"), Needed: true, Doc: "expectations that must all be met, written as under `expect`: either one list, or one list for each trial"},
		{Name: "may", Value: param.Node(&w.may, "list or map"), Needed: true, Doc: "the dotted paths that students may change, including all keys below them. In a map, the value of each path is `any`, a list of the allowed values, " +
			"or bounds such as {from: 100ms, to: 2s}. Students cannot remove a key that has a list or bounds"},
		{Name: "machines", Value: param.Node(&w.machines, "whole number").As(param.FormNumber), Doc: "maximum number of machines in all systems together, not counting load balancers; default: any number"},
		{Name: "variant", Value: param.Node(&w.variant, "name"), Doc: "the variant that is graded; default: the scenario without the changes of any variant"},
		{Name: "trials", Value: param.Node(&w.trials, "map"), Doc: "test cases that a solution must all pass, written like variants: {a-fails: {faults.cut.crash: a}, b-fails: {}}; default: one trial, without changes"},
		{Name: "replications", Value: param.Node(&w.replications, "whole number").As(param.FormNumber), Doc: "how many runs each trial has; default: as in the study"},
	}
}

// ReadChallenge reads the challenge in the tree of a scenario. It returns nil if there is
// none, or if it has reported an error. Whether goal and trials fit the scenario shows when
// Exam is decoded.
func ReadChallenge(r *document.Reader, tree *document.Node) *Challenge {
	n := tree.Get("challenge")
	if n == nil {
		return nil
	}
	c, before := new(Challenge), r.Reports()
	w := &c.written
	(&param.Reader{Reader: r}).ReadMap(n, w.Params(), "challenge")
	c.Task, c.Machines = sentence(r, w.task), r.Int(w.machines, 1, 1_000_000)
	for _, trial := range r.Named(w.trials) {
		c.Trials = append(c.Trials, trial.Key.Text)
		r.Map(trial.Value)
	}
	c.readGoal(r)
	c.readRules(r, tree)
	c.readVariant(r, At(tree, "study.variants"))
	if r.Reports() > before {
		return nil
	}
	return c
}

// readGoal demands something of every trial: one without a goal would pass whatever happens.
func (c *Challenge) readGoal(r *document.Reader) {
	read := func(prefix string, list *document.Node) {
		for _, item := range r.List(list) {
			c.Goal = append(c.Goal, prefix+r.String(item))
		}
		if list != nil && list.Kind == document.List && len(list.Items) == 0 {
			r.Errorf(list, "a goal needs at least one expectation, such as yield(users) >= 99%%")
		}
	}
	goal := c.written.goal
	if goal == nil || goal.Kind != document.Map || len(c.Trials) == 0 {
		read("", goal)
		return
	}
	lists := r.Map(goal)
	for _, trial := range c.Trials {
		read(trial+": ", lists.Need(trial))
	}
	lists.Done()
}

// readVariant refuses a variant that would undo what students change.
func (c *Challenge) readVariant(r *document.Reader, variants *document.Node) {
	n := c.written.variant
	if c.Variant = r.Name(n); c.Variant == "" {
		return
	}
	changes := variants.Get(c.Variant)
	if changes == nil {
		r.Missing(n, "variant", c.Variant, Keys(variants))
		return
	}
	for _, path := range leaves("", changes) {
		if i := slices.IndexFunc(c.May, func(may string) bool { return Below(may, path) }); i >= 0 {
			r.Report(n, "variant \""+c.Variant+"\" overrides "+path+", so it does not help to change "+c.May[i], "grade a variant that does not set this key, or omit `variant`")
		}
	}
}

// leaves returns the paths of the values that changes set.
func leaves(prefix string, changes *document.Node) (paths []string) {
	for _, e := range changes.Entries {
		if e.Value.Kind == document.Map {
			paths = append(paths, leaves(prefix+e.Key.Text+".", e.Value)...)
		} else {
			paths = append(paths, prefix+e.Key.Text)
		}
	}
	return paths
}

// Exam returns the scenario that is run to judge a tree: its variants are the trials, and
// its expectations are the goal.
func (c *Challenge) Exam(tree *document.Node) *document.Node {
	study := document.NewMap()
	for _, key := range []string{"replications", "intervals"} {
		study = With(study, key, At(tree, "study."+key))
	}
	if n := c.written.replications; n != nil {
		study = With(study, "replications", n)
	}
	study = With(study, "variants", c.variants(axes.Without(tree)))
	return With(With(unwatched(tree), "study", study), "expect", c.written.goal)
}

// unwatched returns what a scenario runs, without its study and without what it reports or draws.
func unwatched(tree *document.Node) *document.Node {
	bare := *tree
	bare.Entries = slices.DeleteFunc(slices.Clone(tree.Entries), func(e document.Entry) bool {
		return e.Key.Text != "files" && e.Key.Text != "products" && !slices.Contains(Changeable, e.Key.Text)
	})
	return With(With(&bare, "measure.report", nil), "figures", document.NewList())
}

// variants returns the changes of each trial after those of the judged variant; nil if there is neither.
func (c *Challenge) variants(tree *document.Node) *document.Node {
	first := At(tree, "study.variants").Get(c.Variant)
	switch {
	case len(c.Trials) == 0 && first == nil:
		return nil
	case len(c.Trials) == 0:
		return document.NewMap(document.NewEntry(c.Variant, first))
	case first == nil:
		return c.written.trials
	}
	all := document.NewMap()
	for _, trial := range c.written.trials.Entries {
		both := *trial.Value
		both.Kind, both.Entries = document.Map, slices.Concat(first.Entries, trial.Value.Entries)
		all.Entries = append(all.Entries, document.Entry{Key: trial.Key, Value: &both})
	}
	return all
}

// MachinesGoal returns the limit on machines, written like an expectation.
func (c *Challenge) MachinesGoal() string { return fmt.Sprint("machines <= ", c.Machines) }

// Allows tells whether students may change what is at a path.
func (c *Challenge) Allows(path string) bool {
	return slices.ContainsFunc(c.May, func(may string) bool { return Below(path, may) })
}

// Below tells whether a dotted path is another one, or leads through it.
func Below(path, above string) bool { return strings.HasPrefix(path+".", above+".") }
