package experiments

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/disk"
	"nines/sim"
	"nines/sim/dist"
)

// injector runs the schedule of one fault, or of one machine or site where each
// has its own.
type injector struct {
	world  *World
	fault  *Fault
	of     string // the name of the fault of the scenario that it belongs to
	source uint32
	draws  struct{ gap, life, mend, target, follow sim.Key }
	only   *unit       // the machine or site, where each has a schedule of its own
	turn   int64       // its place among these
	struck []Component // whom the latest episode hits, of a fault of components
	count  uint64      // episodes begun
	begin  sim.Kind
	end    sim.Kind
	crew   *crew      // repairs its target, if that can have to wait
	stop   Calling    // ends the latest episode
	ending sim.Handle // of the event that will do that
}

// inject schedules every fault of the scenario.
func (w *World) inject() {
	for i := range w.Scenario.Faults {
		f := &w.Scenario.Faults[i]
		if monkey, ok := f.Harm.(Monkey); ok {
			monkey.Release(w, f)
			continue
		}
		if f.Replay != nil {
			w.replay(f)
			continue
		}
		all := w.injector(f, nil)
		if f.wears() {
			w.wear(f)
			continue
		}
		if !f.Target.Each {
			all.first()
			continue
		}
		shared := newCrew(f.Repairers)
		for turn, u := range w.units(f, all.ticket(0)) {
			j := w.injector(f, &u)
			j.turn, j.crew = int64(turn), shared
			j.first()
		}
	}
}

func (w *World) injector(f *Fault, only *unit) *injector {
	if only == nil {
		return w.injectorAt(f, sim.NoEntity)
	}
	j := w.injectorAt(f, w.entity(*only))
	j.only = only
	return j
}

// injectorAt returns an injector whose draws and causes belong to an entity.
func (w *World) injectorAt(f *Fault, entity uint64) *injector {
	e := w.Engine
	j := &injector{
		world: w, fault: f, of: f.Name, source: e.Source("fault "+f.Name, entity),
		begin: e.Kind("fault begins"), end: e.Kind("fault ends"),
	}
	address := sim.HashString(f.Name) ^ entity
	j.draws.gap, j.draws.target = e.Key("fault.gap", address), e.Key("fault.target", address)
	j.draws.life, j.draws.mend = e.Key("fault.life", address), e.Key("fault.mend", address)
	j.draws.follow = e.Key("fault.follow", address)
	return j
}

// first schedules the first episode.
func (j *injector) first() {
	f := j.fault
	switch {
	case f.Off() || f.Follows != "":
	case f.Unphased:
		draws := j.draws.life.At(0, 0)
		j.schedule(sim.Time(dist.Saturate(f.First(&draws))))
	case f.Life != nil:
		j.schedule(f.At.Add(Draw(f.Life, j.draws.life, 0, 0)))
	default:
		j.schedule(f.At)
	}
}

// Draw returns number n of the delays that a key addresses.
func Draw(d dist.Distribution, k sim.Key, cause sim.Cause, n uint64) time.Duration {
	s := k.At(cause, n)
	return dist.Delay(d, &s)
}

// ticket draws for the choice of whom episode n hits.
func (j *injector) ticket(n uint64) ticket {
	return func(id nodes.ID) uint64 {
		s := j.draws.target.At(sim.Cause(n), sim.HashString(j.world.Cluster.Node(id).Name()))
		return s.Uint64()
	}
}

// schedule arranges for the next episode to begin.
func (j *injector) schedule(at sim.Time) {
	w := j.world
	if j.fault.Until != 0 && at >= j.fault.Until || at >= w.Scenario.Window.End() {
		return
	}
	cause := sim.NewCause(j.source, j.count)
	w.Engine.ScheduleAs(cause, at, j, sim.Event{Kind: j.begin, Arg: j.count})
}

// Handle begins an episode: it is how the engine delivers the fault's events.
func (j *injector) Handle(e *sim.Engine, ev sim.Event) {
	f, n, turn := j.fault, ev.Arg, ev.Arg
	if f.Stagger > 0 {
		turn = 0
	}
	end := func() {}
	switch {
	case !j.world.holds(f.If):
	case f.Hits != nil:
		end = j.shock(n)
	default:
		if end = j.strike(n, turn); end == nil {
			return
		}
		j.follow(n)
	}
	j.count++
	j.until(n, end)
	if f.Every != nil {
		j.schedule(e.Now().Add(max(1, Draw(f.Every, j.draws.gap, 0, n))))
	}
}

// strike does the harm of episode n, until end. end is nil if a rolling fault has no such turn.
func (j *injector) strike(n, turn uint64) (end func()) {
	targets, more := j.targets(n, turn)
	if !more {
		return nil
	}
	return j.harm(targets)
}

// harm begins an episode at some targets, and at the components in j.struck. It lasts until end.
func (j *injector) harm(targets [][]nodes.ID) (end func()) {
	w, e, f := j.world, j.world.Engine, j.fault
	j.checkEpisodes()
	episode := &Episode{Fault: j.of, As: f, Targets: targets, From: e.Now(), To: sim.Never, cause: e.Cause()}
	w.Episodes = append(w.Episodes, episode)
	fold(e, targets)
	j.meet(episode)
	strike := Missed()
	switch {
	case len(j.struck) > 0:
		episode.Components = slices.Clone(j.struck)
		strike = f.Harm.(Breaks).Break(w, j.struck)
	case f.Kind.Groups || f.Kind.Path || len(targets[0]) > 0:
		strike = f.Harm.(Strikes).Strike(w, f, targets)
	}
	episode.effect, episode.waiting, episode.Missed = strike.Effect, strike.Waiting, strike.Missed
	var awaited int64
	if _, ends := f.Length(); ends {
		awaited = 1
	}
	w.unrepaired += awaited
	if w.undo == nil {
		w.undo = make(map[*Episode]func())
	}
	w.undo[episode] = strike.End
	return func() {
		w.Undo(episode)
		w.unrepaired -= awaited
	}
}

// checkEpisodes ends a run that has no room for another episode.
func (j *injector) checkEpisodes() {
	if len(j.world.Episodes) >= 2*EpisodesMax {
		panic(&sim.LimitError{Limit: "strikes of faults", Max: 2 * EpisodesMax, At: j.world.Engine.Now()})
	}
}

// meet notes in which state an episode finds those whom it hits. Of several groups, that
// is the first.
func (j *injector) meet(p *Episode) {
	busy := func(d *disk.Disk) bool { return d != nil && d.Queue() > 0 }
	for _, c := range j.struck {
		p.BusyDisk = p.BusyDisk || busy(j.world.Assembly(c.System).Disk(c.Number))
	}
	if len(p.Targets) == 0 {
		return
	}
	for _, id := range p.Targets[0] {
		n := j.world.Cluster.Node(id)
		leader, ok := n.Protocol().(Leader)
		p.Leader, p.BusyDisk = p.Leader || ok && leader.Leader(), p.BusyDisk || slices.ContainsFunc(n.Disks(), busy)
	}
}

// Missed is a fault that found nobody to hit: nobody leads, or a site is empty.
func Missed() Strike {
	return Strike{Effect: func() string { return "affected no target" }, Missed: true}
}

// Episode names the episode that begins, "fault cut #0": what its draws are
// addressed by, whoever is hit.
func (w *World) Episode() string { return w.Engine.CauseName(w.Engine.Cause()) }

// fold makes whom a fault hits part of the digest.
func fold(e *sim.Engine, targets [][]nodes.ID) {
	for _, group := range targets {
		e.Fold(uint64(len(group)))
		for _, id := range group {
			e.Fold(uint64(id))
		}
	}
}

// until schedules the end of episode n.
func (j *injector) until(n uint64, end func()) {
	e, f := j.world.Engine, j.fault
	j.stop = Calling(func() {
		end()
		if f.Life != nil {
			j.schedule(e.Now().Add(Draw(f.Life, j.draws.life, 0, n+1)))
		}
	})
	switch length, ends := j.length(n); {
	case f.Kind.Instant:
		j.stop()
	case j.crew != nil:
		j.crew.request(e, repairOrder{length, j.stop, sim.Event{Kind: j.end, Arg: n}})
	case ends:
		j.ending = e.Schedule(e.Now().Add(length), j.stop, sim.Event{Kind: j.end, Arg: n})
	}
}

// length returns how long episode n lasts, if it ends.
func (j *injector) length(n uint64) (length time.Duration, ends bool) {
	if j.fault.Mend != nil {
		return Draw(j.fault.Mend, j.draws.mend, 0, n), true
	}
	return j.fault.For, j.fault.Lasts
}

// targets resolves whom episode n hits; more is false where a rolling fault
// has been everywhere.
func (j *injector) targets(n, turn uint64) (targets [][]nodes.ID, more bool) {
	targets, more = j.aims(n, turn)
	if more {
		targets = j.withTenants(targets)
	}
	return targets, more
}

// withTenants adds the processes that are hit because they share a machine with a target.
func (j *injector) withTenants(targets [][]nodes.ID) [][]nodes.ID {
	switch k := j.fault.Kind; {
	case k.Machinewide:
		targets[0] = j.world.tenants(targets[0])
	case k.Downs && !k.Gradual && len(targets) == 1: // a node of a pool freezes or dies with its pods
		targets[0] = j.world.withPoolTenants(targets[0])
	}
	return targets
}

// aims is targets without those that only share a machine with them.
func (j *injector) aims(n, turn uint64) (targets [][]nodes.ID, more bool) {
	w, t := j.world, &j.fault.Target
	switch {
	case j.only != nil:
		return j.aimAt(*j.only, n), true
	case j.fault.Kind.Path:
		return nil, true
	case t.Components:
		return j.components(n, turn)
	case j.fault.takesTurns():
		all := w.units(j.fault, j.ticket(0))
		if turn >= uint64(len(all)) {
			return nil, false
		}
		return j.aimAt(all[turn], n), true
	case j.fault.Kind.Groups:
		return w.parted(j.fault, nil, j.ticket(n)), true
	}
	return [][]nodes.ID{w.resolve(t.Groups[0], j.ticket(n), nil, j.fault.Kind)}, true
}

// aimAt resolves whom episode n hits when it is the turn of a unit.
func (j *injector) aimAt(u unit, n uint64) [][]nodes.ID {
	w, f := j.world, j.fault
	own := w.within(u, f.Kind)
	if f.Kind.Groups {
		return w.parted(f, own, j.ticket(n))
	}
	return [][]nodes.ID{own}
}

// components resolves which components episode n hits, and so whose they are.
func (j *injector) components(n, turn uint64) (targets [][]nodes.ID, more bool) {
	w, t := j.world, &j.fault.Target
	choice := n
	if j.fault.takesTurns() {
		choice = 0
	}
	j.struck = w.chosen(t.Groups[0], func(c Component) uint64 {
		s := j.draws.target.At(sim.Cause(choice), sim.HashString(c.String()))
		return s.Uint64()
	})
	if j.fault.takesTurns() {
		if turn >= uint64(len(j.struck)) {
			return nil, false
		}
		j.struck = j.struck[turn : turn+1]
	}
	return j.ownersOfStruck(), true
}

// ownersOfStruck returns the machines of the components in j.struck, as the one group of an episode.
func (j *injector) ownersOfStruck() [][]nodes.ID {
	w := j.world
	var systems []string
	var owners []nodes.ID
	for _, c := range j.struck {
		w.Engine.Fold(sim.HashString(c.String()))
		if owned, ok := w.System(c.System).(Owned); ok {
			owners = append(owners, owned.Owner(c.Number))
		} else {
			systems = append(systems, c.System)
		}
	}
	slices.Sort(owners)
	return [][]nodes.ID{append(w.owners(systems), slices.Compact(owners)...)}
}

// Calling is an event that is a function: what ends an episode, for example.
type Calling func()

// Handle calls the function.
func (f Calling) Handle(*sim.Engine, sim.Event) { f() }
