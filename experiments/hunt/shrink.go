package hunt

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
	"nines/workloads/history"
)

// workMax bounds the shrinking. It counts events and not seconds, so that every machine ends with
// the same scenario. It takes about half a minute.
const workMax = 24_000_000

// The other stages have budgets of their own. A search for another world is charged half of its
// events, so all stages together simulate at most 2*(workMax+workForMachines) + workForHarms +
// workToFinish, which the manual states as 61 million, and the runs that are under way then.
const (
	workForMachines = workMax / 8
	workForHarms    = workMax / 50
	workToFinish    = workMax / 4
)

// shrinker makes a scenario smaller.
type shrinker struct {
	*hunter
	bounds
	harms []*document.Node // that may take the place of another
	plan  plan             // the smallest so far
	world *world           // its run
	work  *int64           // that is left
	draw  sim.Stream
}

// shrink leaves out as many faults and operations of a world as it can.
func (h *hunter) shrink(w *world, harms []*document.Node, work *int64) *shrinker {
	s := &shrinker{hunter: h, bounds: boundsOf(w), harms: harms, world: w, work: work, draw: sim.NewKey(w.seed, 0, "hunt.shrink", sim.NoEntity).At(0, 0)}
	s.earliest = troubleBegins(h.first.quarry.wild)
	rest := with(written(w.scenario.Resolved), "expect", nil)
	if w.err == nil {
		rest = with(rest, "expect", texts([]string{w.rule.Text}))
	}
	if loads := rest.Get("load"); loads != nil {
		rest = with(rest, "load", new(document.Reader).Inherit(loads, "like"))
	}
	s.plan = plan{rest: rest, end: w.scenario.Window.To, seed: w.seed}
	switch {
	case !s.tame(): // the monkey stays
	case w.safety():
		s.fewer()
	default: // a share of the operations, or progress, means something else with another load
		leaveOut(s, faultsOf)
	}
	return s
}

// finish makes the scenario easy to read, however much work is left.
func (s *shrinker) finish() *Found {
	s.work = new(int64(workToFinish))
	s.fewerTargets()
	if s.world.safety() && s.plan.rest.Get("faults") == nil { // a monkey that had to stay keeps its bounds
		s.simpler()
	} else {
		s.round()
		s.try(rename)
	}
	w := s.world
	return &Found{
		World: s.first.seed, Variant: s.first.scenario.Name, Rule: w.rule.Text, Why: w.why(), Promised: slices.Contains(s.first.quarry.promised, w.rule.Text),
		Tree: s.plan.tree(stepsWritten), Seed: s.plan.seed, Faults: len(w.faults()), Operations: w.operations(),
	}
}

// excess is by how much the scenario is not yet small enough.
func (s *shrinker) excess() int {
	return max(0, len(s.plan.faults)-few) + max(0, s.world.operations()-few)
}

// tame does without the monkeys. A rule about the time during their faults is then about the last
// fault only, so later ones may have to go.
func (s *shrinker) tame() bool {
	for count := len(s.world.faults()); count >= 0; count-- {
		if s.try(func(p *plan) { s.writeOut(p); p.faults = p.faults[:count] }) {
			return true
		}
	}
	return false
}

// writeOut puts what monkeys did in their place.
func (s *shrinker) writeOut(p *plan) {
	p.rest = with(p.rest, "faults", nil)
	if f := s.world.scenario.Fault(contract.FaultIn(s.world.rule.Expression)); f != nil && isMonkey(*f) {
		p.monkey = f.Name
	}
	for _, f := range s.world.faults() {
		p.faults = append(p.faults, faultOf(&f))
	}
}

// test runs a plan, and returns the world if it breaks the rule.
func (s *shrinker) test(p *plan) *world {
	confusesSteps := s.plan.steps != nil && p.repeatsNumber() && !s.plan.repeatsNumber()
	if *s.work <= 0 || s.interrupted() || !s.allows(p) || confusesSteps {
		return nil
	}
	scenario, err := p.scenario(s.Registry)
	if err != nil || doomed(scenario) && !doomed(s.world.scenario) {
		return nil
	}
	w := run(scenario, p.seed, s.interrupted)
	if *s.work -= w.work(); !w.breaksAs(s.world) {
		return nil
	}
	return w
}

// doomed tells whether a scenario leaves a job too little time, or no input. That breaks its rule
// for another reason than the one that was found.
func doomed(s *experiments.Scenario) bool {
	return slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool {
		_, autonomous := p.Options.(experiments.Autonomous)
		advising, ok := p.Options.(experiments.Advising)
		return autonomous && ok && advising.Advice(s) != ""
	})
}

// try keeps a change if the rule is still broken.
func (s *shrinker) try(change func(*plan)) bool {
	if s.interrupted() { // even to copy a plan takes long, if it is done for each operation
		return false
	}
	p := s.plan.changed(change)
	w := s.test(&p)
	if w != nil {
		s.plan, s.world = p, w
	}
	return w != nil
}

// insist makes a change that works only together with others: an operation that is left out may
// have delayed the next one, for example. It moves things at random, and keeps each move after
// which the rule is still broken, until the change works. If it never does, all stays as it was.
func (s *shrinker) insist(tries int, change func(*plan)) bool {
	before, world := s.plan, s.world
	for range tries {
		if s.try(change) || s.try(func(p *plan) { s.move(p); change(p) }) {
			return true
		}
		for range 3 {
			if s.try(s.move) {
				break
			}
		}
	}
	s.plan, s.world = before, world
	return false
}

// fewer leaves out faults and operations.
func (s *shrinker) fewer() {
	s.truncate()
	leaveOut(s, faultsOf)
	s.script()
	leaveOut(s, faultsOf)
	s.earlier(1)
	for s.insist(s.patience(), s.dropOne) {
	}
}

// patience returns how often it is worth trying to leave out one more thing.
func (s *shrinker) patience() int {
	switch faults, steps := len(s.plan.faults), len(s.plan.steps); {
	case faults+steps < few:
		return 0
	case s.excess() == 1 || s.excess() == 2: // with more, another world is the better bet
		return 200
	}
	return 60
}

// dropOne leaves out any fault or operation. Another fault may take over its time.
func (s *shrinker) dropOne(p *plan) {
	i := int(s.draw.Below(uint64(len(p.faults) + len(p.steps))))
	if i >= len(p.faults) {
		p.steps = slices.Delete(p.steps, i-len(p.faults), i-len(p.faults)+1)
		return
	}
	gone, heir := p.faults[i], &p.faults[s.draw.Below(uint64(len(p.faults)))]
	switch s.draw.Below(4) {
	case 0:
		heir.at, heir.length = min(heir.at, gone.at), max(heir.end(), gone.end()).Sub(min(heir.at, gone.at))
	case 1:
		heir.at, heir.length = gone.at, gone.length
	}
	p.faults = slices.Delete(p.faults, i, i+1)
}

// truncate ends the run soon after the rule is broken, which makes all further runs cheap.
func (s *shrinker) truncate() {
	for by := s.plan.end / 2; by > s.plan.end/16; by /= 2 {
		s.try(func(p *plan) {
			p.end -= by
			p.faults = slices.DeleteFunc(p.faults, func(f fault) bool { return f.at >= p.end })
		})
	}
}

// script writes out the operations, and leaves out as many as it can: first those on other keys
// than the checker's witness has. If many are needed, the loads stay as they are.
func (s *shrinker) script() {
	before, world := s.plan, s.world
	for tries := 0; !s.try(func(p *plan) { p.script(world.seen); p.redraw(int64(tries)) }); tries++ {
		if tries == 50 {
			return
		}
	}
	s.try(func(p *plan) {
		p.steps = slices.DeleteFunc(p.steps, func(one step) bool {
			return !slices.ContainsFunc(s.world.quantity.Witness, func(op history.Op) bool { return op.Key == one.Key })
		})
	})
	if leaveOut(s, stepsOf); len(s.plan.steps) > stepsWritten {
		s.plan, s.world = before, world
	}
}

// redraw gives each operation the draws of a later one. Those of closed loads cannot keep theirs,
// so that it takes some luck to break the rule again.
func (p *plan) redraw(later int64) {
	for i := range p.steps {
		p.steps[i].Number += later
	}
}

func faultsOf(p *plan) *[]fault { return &p.faults }

func stepsOf(p *plan) *[]step { return &p.steps }

// leaveOut leaves out parts of a list: all of it, halves, quarters, and so on down to single ones.
func leaveOut[T any](s *shrinker, list func(*plan) *[]T) {
	for size := len(*list(&s.plan)); size > 0; {
		before := len(*list(&s.plan))
		for to := before; to > 0 && *s.work > 0; to -= size {
			s.try(func(p *plan) { *list(p) = slices.Delete(*list(p), max(0, to-size), to) })
		}
		if size > 1 || len(*list(&s.plan)) == before {
			size /= 2
		}
	}
}

// earlier takes whole seconds out where nothing happens: before the story, within it and after it.
func (s *shrinker) earlier(tries int) {
	for i := 0; i <= len(s.plan.moments()); i++ {
		for _, keep := range []time.Duration{time.Second / 10, time.Second, 10 * time.Second} {
			idle := func(p *plan) (to sim.Time, length time.Duration) {
				moments := slices.Concat([]sim.Time{sim.Start}, p.moments(), []sim.Time{p.end})
				k := min(i, len(moments)-2)
				return moments[k+1], max(0, moments[k+1].Sub(moments[k])-keep).Truncate(time.Second)
			}
			if _, length := idle(&s.plan); length == 0 || s.insist(tries, func(p *plan) { to, length := idle(p); p.shift(to, -length) }) {
				break
			}
		}
	}
}
