package year

import (
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
)

// leadership is what a study knows of the leaders and pods that faults move.
type leadership struct {
	led         []int // systems with a leader
	candidates  []nodes.ID
	leaderRisks []leaderRisk
	drifts      bool    // faults can move processes to other sites for good
	places      float64 // episodes until a leader has most likely been at each of its sites
}

// moves tells whether a risk can move a leader.
func (s *Study) moves(r *risk) bool {
	return slices.ContainsFunc(s.leaderRisks, func(m leaderRisk) bool { return m.risk == r })
}

// spreads tells whether a risk treats all machines of its systems alike.
func (s *Study) spreads(r *risk) bool {
	return !r.Target.Rolling && !slices.ContainsFunc(r.Target.Groups, func(g experiments.Selector) bool {
		return s.stage.System(g.Name) == nil || g.Part != "" && g.Part != "leader"
	})
}

// leaderRisk is a source of incidents that can move a leader.
type leaderRisk struct {
	risk    *risk
	turn    int64
	perYear float64
}

// findLeaderRisks finds the machines that can lead, and the risks that can hit them.
func (s *Study) findLeaderRisks(w *experiments.World) {
	for i, built := range w.Systems {
		members := built.Instance.Members()
		if len(members) > 1 && slices.ContainsFunc(members, func(id nodes.ID) bool {
			_, ok := w.Cluster.Node(id).Protocol().(experiments.Leader)
			return ok
		}) {
			s.led, s.candidates = append(s.led, i), append(s.candidates, members...)
		}
	}
	for _, r := range s.risks {
		if _, load := r.Harm.(surge); load || !canUnseat(r.Fault) || s.led == nil {
			continue
		}
		drawn := slices.ContainsFunc(r.Target.Groups, func(g experiments.Selector) bool { return g.Random > 0 || g.Part != "" })
		for turn := range r.sources {
			if drawn || r.Target.Rolling || hits(w, experiments.Blow{Fault: r.Fault, Turn: turn}, 0, s.candidates) {
				s.leaderRisks = append(s.leaderRisks, leaderRisk{r, turn, r.perYear / float64(r.sources)})
			}
		}
	}
	sites := make(map[string]bool)
	for _, id := range s.candidates {
		sites[w.Cluster.Node(id).Site()] = true
	}
	if s.places = 1; s.leaderRisks != nil && len(sites) > 1 {
		s.places = float64(4 * len(sites))
	}
	if s.drifts = drifts(w); s.drifts {
		s.places = max(s.places, float64(4*len(s.stage.Sites)))
	}
}

// canUnseat tells whether a fault lasts and hits whole processes, so that it can change who leads.
func canUnseat(f *experiments.Fault) bool {
	return !f.Kind.Instant && !f.Kind.Moves && !f.Target.Components
}

// hits tells whether a blow would reach one of some machines.
func hits(w *experiments.World, b experiments.Blow, number uint64, machines []nodes.ID) bool {
	if k := b.Fault.Kind; k.Groups || k.Path || !k.Downs {
		return true // it may be about others, and still depose a leader
	}
	return aimsAt(w, b, number, machines)
}

func aimsAt(w *experiments.World, b experiments.Blow, number uint64, machines []nodes.ID) bool {
	return slices.ContainsFunc(slices.Concat(w.Targets(b, number)...), func(id nodes.ID) bool { return slices.Contains(machines, id) })
}

// leading returns the machines that lead now.
func (w *watch) leading() []nodes.ID {
	return slices.DeleteFunc(slices.Clone(w.candidates), func(id nodes.ID) bool {
		l, ok := w.world.Cluster.Node(id).Protocol().(experiments.Leader)
		return !ok || !l.Leader()
	})
}

// leaders names their sites.
func (w *watch) leaders() string {
	var sites []string
	for _, id := range w.leading() {
		sites = append(sites, w.world.Cluster.Node(id).Site())
	}
	return strings.Join(sites, " ")
}

// fromLeader returns the target of a turn if the targets of its part are counted from the first that
// leads. A turn never leaves its part: leaders differ between episodes, so a round would skip machines
// of other systems, and one of these may be all that matters.
func (w *watch) fromLeader(r *risk, turn int64) int64 {
	var peers []int64
	for t := range r.turns {
		if r.parts == nil || r.parts[t] == r.parts[turn] {
			peers = append(peers, t)
		}
	}
	leading := w.leading()
	for _, m := range w.leaderRisks {
		if first := slices.Index(peers, m.turn); m.risk == r && first >= 0 && aimsAt(w.world, experiments.Blow{Fault: r.Fault, Turn: m.turn}, 0, leading) {
			return peers[(first+slices.Index(peers, turn))%len(peers)]
		}
	}
	return turn
}

// controlVariateOf returns whether the last incident of an episode is about to hit a leader (1 or 0), less the
// chance of that. Its mean is 0, and it explains most of why costs differ, so it is a control variate.
func (w *watch) controlVariateOf(e *episode, changes []change) float64 {
	last := len(e.incidents) - 1
	r := e.incidents[last].risk
	var hit []int64
	for _, c := range changes {
		if c.incident == last && c.Fault == r.Fault && !c.ends {
			hit = append(hit, c.Turn)
		}
	}
	if r.parts != nil && (last > 0 || len(hit) > 1) { // the row has not left the targets to chance
		return 0
	}
	dependent := last > 0 && (len(hit) > 1 || !r.random() || e.sameSource(last) < last)
	if !r.Target.Each || !w.moves(r) || dependent {
		return 0
	}
	var free, leaders, hitsLeader float64
	leading := w.leading()
	for turn := range r.turns {
		if !slices.ContainsFunc(e.incidents[:last], func(in incident) bool { return in.risk == r && in.blows[0].Turn == turn }) {
			if free++; aimsAt(w.world, experiments.Blow{Fault: r.Fault, Turn: turn}, 0, leading) {
				leaders, hitsLeader = leaders+1, max(hitsLeader, oneIf(slices.Contains(hit, turn)))
			}
		}
	}
	missed := 1.0
	for i := range hit {
		missed = missed * max(0, free-leaders-float64(i)) / (free - float64(i))
	}
	return hitsLeader - (1 - missed)
}

// begin brings a new world into a state that the year has at some time of the calendar.
func (w *watch) begin(hour float64) {
	w.hour = hour
	w.moveProcesses()
	w.open()
	w.moveLeaders()
	w.awaitProcesses()
	w.warm()
	// The first requests have started all timers at once. A fault must not meet them in step.
	if wait := w.part(w.inStep); wait < 3*w.leadIn+3*w.step() {
		w.run(wait)
	} else if work := dist.Saturate(float64(w.idle * w.inStep.Seconds())); work <= max(w.shallow, w.depth) {
		w.thin(wait)
		w.run(w.lag + max(w.leadIn, w.step()))
	} else {
		w.young = doubt{why: youngWhy, wants: work}
	}
	if w.operator != nil {
		w.during(w.operator.Forget)
	}
	if own := w.run(w.part(w.step()) + w.step()); own.worse(w.normal) || w.normal.worse(own) {
		w.usual = own
	}
	w.start = w.known()
	w.bad, w.flawed, w.began = 0, w.fallible || w.usual.bad > 0, w.leaders()
}

// open lets the loads run that end early, and the first elections take place.
func (w *watch) open() {
	if w.opening > 0 {
		w.pace(1)
		w.advance(max(0, sim.Time(w.opening).Sub(w.now())))
	}
	w.pace(0)
	w.advance(1) // the machines start
	if w.prospect(0).Metered {
		w.pace(1) // an autoscaler would shrink a service without a load
	}
	w.awaitLeaders(experiments.Endless)
	// A balancer, for example, judges a machine otherwise before its first check.
	if until := w.prospect(0).Until; w.idle > 0 {
		w.advance(max(0, min(until.Sub(w.now()), span(float64(w.shallow)/2/w.idle))))
	}
}

// awaitLeaders lets the systems with leaders react to a change, for at most some time.
func (w *watch) awaitLeaders(most time.Duration) {
	changed := w.now()
	for w.err == nil && w.led != nil {
		until, outlooks := changed, w.world.Outlooks(changed)
		for _, i := range w.led {
			if outlooks[i].Until == sim.Never {
				outlooks[i].Until = changed.Add(max(w.Watch, time.Minute))
			}
			until = max(until, outlooks[i].Until)
		}
		wait := min(until, changed.Add(most)).Sub(w.now())
		if wait <= 0 {
			return
		}
		w.advance(min(wait, max(time.Second, w.now().Sub(changed)/2)))
	}
}

// moveLeaders lets earlier incidents happen, without any load. Their number is so large that
// the rarest comes a few times. It does not depend on whom they hit, so a place that is seldom
// hit leads for longer, as in the year.
func (w *watch) moveLeaders() {
	const playedMax, drawnMax = 8, 1000
	var all, rarest float64
	for i, m := range w.leaderRisks {
		if all += m.perYear; i == 0 || m.perYear < rarest {
			rarest = m.perYear
		}
	}
	if all == 0 {
		return
	}
	draws := w.world.Engine.Key("year.earlier", sim.NoEntity).At(0, 0)
	count := dist.Saturate(float64(min(all/rarest, drawnMax) * (3 + float64(2*draws.Float64()))))
	for n, played := int64(0), 0; n < count && w.err == nil; n++ {
		at, i := float64(draws.Float64()*all), 0
		for ; i < len(w.leaderRisks)-1 && at >= w.leaderRisks[i].perYear; i++ {
			at -= w.leaderRisks[i].perYear
		}
		if w.replay(w.draw(w.leaderRisks[i].risk, w.leaderRisks[i].turn, 0, &draws), draws.Uint64()>>32|1<<32) {
			if played++; played == playedMax { // enough to forget the first leader
				count = min(count, n+1+int64(draws.Below(uint64(n/2+2))))
			}
		}
	}
}

// replay lets those blows of an incident fall that hit a leader. It returns whether one did.
func (w *watch) replay(in incident, number uint64) (played bool) {
	for i, b := range in.blows {
		c := change{number: number + uint64(i), Blow: b}
		if isRescue(b.Fault) || !canUnseat(b.Fault) || !hits(w.world, b, c.number, w.leading()) {
			continue
		}
		if b.Fault.Kind.Name == "amnesia" && slices.ContainsFunc(w.stage.Systems, restores) {
			crash := *b.Fault
			crash.Harm, crash.Kind = keepsDisk{}, &experiments.FaultKind{Name: "crash", Machinewide: true, Downs: true}
			b.Fault = &crash
		}
		var end func()
		if w.as(c, func() { end = w.world.Strike(b, c.number) }); end != nil {
			w.awaitLeaders(b.For)
			w.as(c, end)
			w.awaitLeaders(experiments.Endless)
			played = true
		}
	}
	return played
}

func restores(p experiments.Placed) bool {
	r, ok := p.Options.(experiments.Restoring)
	return ok && r.Restores()
}

// keepsDisk moves a leader as the loss of its disk does, without the loss.
type keepsDisk struct{}

func (keepsDisk) Params() []param.Param { return nil }

func (keepsDisk) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	for _, id := range targets[0] {
		w.Machine(id).Crash()
	}
	return experiments.Strike{End: func() {
		for _, id := range targets[0] {
			w.Machine(id).Restart()
		}
	}}
}

// warm runs the load until caches are as full as in the normal run. A deep episode goes on
// until they are warm.
func (w *watch) warm() {
	began, from := w.now(), w.events()
	w.rampUp(w.ramp)
	w.run(w.warmUp)
	w.leadIn, w.cold = w.Study.leadIn, w.Study.cold
	for w.cold > 0 && w.events()-from < min(w.depth, w.most/4) && w.err == nil {
		w.run(w.now().Sub(began) / 4)
		w.leadIn, w.cold = w.now().Sub(began), w.prospect(began).Cold
	}
	w.warming = w.events() - from
}

// rampUp raises the load to its full level, in steps of some length. The misses of an empty cache
// may overload a store that a warm one protects all year.
func (w *watch) rampUp(step time.Duration) {
	for factor := 1.0 / 32; factor < 1 && step > 0; factor *= 2 {
		w.pace(factor)
		w.advance(span(step.Seconds() / factor))
	}
	w.thinFrom, w.thinTo = 0, w.now()
	w.pace(1)
}
