package hunt

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/schedule"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads"
)

// plan is a scenario with its faults and operations laid out, so that they can be changed.
type plan struct {
	rest     *document.Node // all else
	faults   []fault
	steps    []step
	scripted []string // the loads that send these steps and nothing else
	end      sim.Time
	seed     uint64
	monkey   string // that the rule names, as in "after trouble": the last fault takes its name
}

// fault is one of a plan.
type fault struct {
	name   string
	harm   *document.Node // what it does, and to whom
	at     sim.Time
	length time.Duration // 0: it has no end of its own
}

// step is one operation of a plan.
type step struct {
	load string
	workloads.Step
}

// faultOf lays out a fault, without the parameters that have their defaults.
func faultOf(f *experiments.Fault) fault {
	harm, usual := without(f.Node(), "at", "for"), f.Kind.New()
	if !slices.ContainsFunc(usual.Params(), func(p param.Param) bool { return p.Needed }) {
		param.Set(usual, "")
		for _, e := range param.Print(usual.Params()) {
			if harm.Get(e.Key.Text).String() == e.Value.String() {
				harm = without(harm, e.Key.Text)
			}
		}
	}
	return fault{f.Name, harm, f.At, f.For}
}

func (f *fault) kind() string { return f.harm.Entries[0].Key.Text }

func (f *fault) end() sim.Time { return f.at.Add(f.length) }

// changed returns a copy with a change.
func (p plan) changed(change func(*plan)) plan {
	p.faults, p.steps = slices.Clone(p.faults), slices.Clone(p.steps)
	change(&p)
	slices.SortStableFunc(p.faults, func(a, b fault) int { return cmp.Compare(a.at, b.at) })
	slices.SortStableFunc(p.steps, func(a, b step) int { return cmp.Compare(a.At, b.At) })
	return p
}

// times returns when faults strike and operations are sent.
func (p *plan) times() (all []*sim.Time) {
	for i := range p.faults {
		all = append(all, &p.faults[i].at)
	}
	for i := range p.steps {
		all = append(all, &p.steps[i].At)
	}
	return all
}

// moments returns these times and those at which faults end, in order.
func (p *plan) moments() (all []sim.Time) {
	for _, t := range p.times() {
		all = append(all, *t)
	}
	for _, f := range p.faults {
		if f.length > 0 {
			all = append(all, f.end())
		}
	}
	slices.Sort(all)
	return all
}

// shift moves all that happens from a time on, and the end of the run.
func (p *plan) shift(from sim.Time, by time.Duration) {
	for i := range p.faults {
		if f := &p.faults[i]; f.at < from && f.end() >= from {
			f.length += by
		}
	}
	for _, t := range append(p.times(), &p.end) {
		if *t >= from {
			*t += sim.Time(by)
		}
	}
}

// script lays out the operations that loads sent in a run. Those of open loads keep their draws,
// so that the run stays the same.
func (p *plan) script(seen *experiments.Observation) {
	for _, l := range seen.Loads {
		if l.Load.Script != nil && !l.Load.ByUsers() || len(l.Ops) > workloads.StepsMax {
			continue
		}
		p.scripted = append(p.scripted, l.Load.Name)
		for i, op := range l.Ops {
			one := workloads.Step{At: op.Invoke, Verb: op.Verb, Key: op.Key, More: op.More, User: int64(op.Client) + 1, Number: int64(i) + 1, Endpoint: l.Operations[i].Endpoint}
			if op.Verb == ask.ListAppend || op.Verb == ask.Transact {
				one.Verb, one.Key, one.More, one.Body = ask.Transact, 0, nil, op.Transaction
			}
			if l.Load.ByUsers() {
				one.Asks, one.Number = l.Load.Script[i].Asks, int64(op.Cause.Count())+1
				one.Level, one.Site = l.Load.Script[i].Level, l.Load.Script[i].Site
			}
			p.steps = append(p.steps, step{l.Load.Name, one})
		}
		path := []string{"load", l.Load.Name}
		p.rest = yamledit.With(p.rest, path, without(yamledit.At(p.rest, path...), "script", "schedule", "pace", "open", "closed", "arrivals", "surge", "read-back", "users", "reads", "asks", "keys", "touches", "from", "to"))
	}
}

// stepsOf returns the script of a load.
func (p *plan) stepsOf(load string) (steps []workloads.Step) {
	for _, s := range p.steps {
		if s.load == load {
			steps = append(steps, s.Step)
		}
	}
	return steps
}

// repeatsNumber tells whether two steps of a load have one number, so that a trace cannot tell their messages apart.
func (p *plan) repeatsNumber() bool {
	for _, load := range p.scripted {
		taken := make(map[int64]bool)
		for i, s := range p.stepsOf(load) {
			number := cmp.Or(s.Number, int64(i)+1)
			if taken[number] {
				return true
			}
			taken[number] = true
		}
	}
	return false
}

// tree returns the scenario, with at most so many steps of each load.
func (p *plan) tree(steps int) *document.Node {
	tree := yamledit.With(p.rest, []string{"measure", "to"}, duration(p.end.Sub(sim.Start)))
	for _, load := range p.scripted {
		script, all := document.NewList(), p.stepsOf(load)
		for _, s := range all[:min(steps, len(all))] {
			script.Items = append(script.Items, stepNode(s))
		}
		if tree = yamledit.With(tree, []string{"load", load, "script"}, script); all == nil {
			tree = yamledit.With(tree, []string{"load", load}, nil)
		}
	}
	for _, f := range p.faults {
		if p.monkey != "" && f == slices.MaxFunc(p.faults, func(a, b fault) int { return cmp.Compare(a.end(), b.end()) }) {
			f.name = p.monkey
		}
		node := with(f.harm, "at", duration(f.at.Sub(sim.Start)))
		if f.length != 0 {
			node = with(node, "for", duration(f.length))
		}
		tree = yamledit.With(tree, []string{"faults", f.name}, node)
	}
	if p.seed != 1 {
		tree = yamledit.With(tree, []string{"study", "seed"}, text(p.seed))
	}
	tree = yamledit.With(tree, []string{"study", "replications"}, text(1))
	return only(tree, "sites", "links", "clocks", "systems", "load", "faults", "measure", "study", "expect", "products", "files")
}

// stepNode writes out an operation: {at: 1s, user: 1, write: 3}.
func stepNode(s workloads.Step) *document.Node {
	key := text(s.Key)
	if s.Body != nil {
		key = text(schedule.Format(s.Body.Statements))
	} else if s.Verb.Each != nil {
		key = texts(append([]uint64{s.Key}, s.More...))
	}
	n := with(with(with(nil, "at", duration(s.At.Sub(sim.Start))), "user", text(s.User)), s.Verb.Name, key)
	if s.Site != "" {
		n = with(n, "site", text(s.Site))
	}
	if s.Asks != "" {
		n = with(n, "machine", text(s.Asks))
	}
	if s.Endpoint != nil {
		n = with(n, "endpoint", text(s.Endpoint.Name))
	}
	if s.Level != nil {
		n = with(n, "level", text(s.Level.Name))
	}
	if s.Number != 0 {
		n = with(n, "number", text(s.Number))
	}
	return n
}

// stepsWritten is how many steps of a load are read from text, and may stand in a file.
const stepsWritten = 40

// scenario decodes the plan. A long script would be too large for a file, and slow to read, so
// it is put in directly.
func (p *plan) scenario(registry *experiments.Registry) (*experiments.Scenario, error) {
	tree := p.tree(stepsWritten)
	if report := []string{"measure", "report"}; yamledit.At(tree, report...) == nil {
		tree = yamledit.With(tree, report, document.NewList()) // the usual measures are slow to decode, and only the rule is judged
	}
	file, err := decode.Tree("", tree, registry)
	if err != nil {
		return nil, err
	}
	s := file.Variants[0]
	s.Traced = true
	for i := range s.Loads {
		if steps := p.stepsOf(s.Loads[i].Name); len(steps) > stepsWritten {
			s.Loads[i].Script = steps
		}
	}
	return s, nil
}
