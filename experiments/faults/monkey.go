package faults

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/network"
	"nines/sim"
	"nines/sim/dist"
)

// monkeyFault strikes at random, like the Chaos Monkey of Netflix (2011).
func monkeyFault() *experiments.FaultKind {
	return &experiments.FaultKind{
		Name: faultkind.Monkey, New: func() param.Grouped { return new(monkey) },
		Target:  "the machines that the random faults may target, such as all, A, store or web+db",
		Traits:  faultkind.Traits{Random: true},
		Example: "{monkey: store, kinds: [crash, pause, partition], at-once: 2, until: 40s}",
		Doc: "A random fault injector, as in chaos testing. It causes other faults at random times, and each run gets different " +
			"ones. The trace shows each fault as you would write it in a scenario. The keys `every` and `for` set how often the " +
			"faults occur and how long they last. Without these keys, both times are chosen at random for each run. All injected " +
			"faults end by the time `until`, which by default is two thirds into the run.",
	}
}

type monkey struct {
	kinds   []string
	atOnce  int64
	ambush  bool
	tactics []string
}

func (m *monkey) Params() []param.Param {
	return []param.Param{
		{Name: "kinds", Label: "injected faults", Value: param.Words(&m.kinds, prankNames()...),
			Doc: "the kinds of fault that may be injected; default: all except `late-message` and those that destroy stored data; `fail` is included"},
		{Name: "at-once", Label: "concurrent faults", Value: param.Int(&m.atOnce, 1, 1000), Default: "3", Doc: "the most faults that may be active at the same time"},
		{Name: "ambush", Value: param.Bool(&m.ambush),
			Idle: param.Unless(func() bool { return !m.hasTactics() }, "`tactics` replaces `ambush`"),
			Doc: "true: also inject faults into the sender and the receiver of a message at the moment it arrives. This " +
				"finds more bugs, but the faults then depend on the messages, so two designs no longer get the same " +
				"faults. Default: false; in nines hunt it is true, unless you set `every`"},
		{Name: "tactics", Label: "fault tactics", Value: param.Words(&m.tactics, chaseName, holdName, bounceName), Idle: m.unplayableTactics,
			Doc: "replaces most random faults with faults that are timed by protocol events; each run uses some of the listed tactics. `chase`: " +
				"partition or stop each new leader just after it takes over; `hold`: delay a message until a later round of the protocol; " +
				"`bounce`: restart a machine just after it has sent a message. These faults respect `kinds` and `at-once`, and occur no more often " +
				"than `every`. They may end sooner than `for` or `repair` says, but not later. Default: none; unless you set this key, nines hunt " +
				"with `ambush` on repeats every second random fault schedule with all three tactics"},
	}
}

// Usual is trouble in the first two thirds of a run.
func (m *monkey) Usual(w experiments.Window) experiments.Schedule {
	length := w.To.Sub(sim.Start)
	return experiments.Schedule{At: sim.Start.Add(length / 50), Until: sim.Start.Add((length / 3 * 2).Truncate(grain(length)))}
}

// grain rounds times, so that people can read them: to a thousandth of a span or less.
func grain(span time.Duration) time.Duration {
	unit := time.Duration(1)
	for unit*10 <= span/1000 {
		unit *= 10
	}
	return unit
}

// spree is what a monkey does in one run. Each run has only some of the pranks, and a pace of
// its own: many different runs find more than many alike ("swarm testing", Groce et al. 2012).
type spree struct {
	*monkey
	victims
	world   *experiments.World
	fault   *experiments.Fault
	draw    sim.Stream
	pranks  []prank
	pace    time.Duration // mean time between faults, where the scenario does not say it
	grid    time.Duration
	lasting []lasting
	count   int64 // of faults

	seen    map[string]uint64 // messages that have arrived, by kind
	picky   bool              // it waits for rare kinds only
	resting sim.Time          // until then it lets the last ambush take effect
	prey    sim.Key           // draws the kinds that it waits for
}

// lasting is a fault that has not ended.
type lasting struct {
	*experiments.Fault
	heal func()
}

func (l lasting) endsBefore(t sim.Time) bool { return l.At.Add(l.For) < t }

// Release begins the trouble.
func (m *monkey) Release(w *experiments.World, f *experiments.Fault) {
	span, entity := f.Until.Sub(f.At), sim.HashString(f.Name)
	s := &spree{monkey: m, world: w, fault: f, grid: grain(span), draw: w.Engine.Key("monkey", entity).At(0, 0)}
	s.victims = victimsOf(w.Scenario, f.Target.Groups[0])
	s.pranks = s.swarm()
	if len(s.pranks) == 0 || f.Lasts && f.For == 0 {
		return
	}
	s.pace = max(1, span/oneOf[time.Duration](&s.draw, 10, 15, 20, 60))
	if m.hasTactics() {
		s.follow()
		return
	}
	if m.ambush && s.draw.Below(4) > 0 {
		s.seen, s.prey = make(map[string]uint64), w.Engine.Key("monkey.prey", entity)
		s.picky = s.draw.Below(3) > 0 && !s.alone // a single machine only gets requests
		w.Network.Observe(s)
	}
	s.wait(f.At)
}

// wait strikes after a while, and waits again.
func (s *spree) wait(from sim.Time) {
	gap := dist.Delay(cmp.Or(s.fault.Every, dist.Exponential(s.pace)), &s.draw)
	at := from.Add(s.rounded(gap))
	s.at(at, func() {
		if at >= s.resting {
			s.strike(at, s.leader())
		}
		s.wait(at)
	})
}

// leader returns a machine that leads, for most faults of a monkey that lays ambushes.
func (s *spree) leader() string {
	if s.seen == nil || s.draw.Below(3) == 0 {
		return ""
	}
	for _, n := range s.world.Cluster.All() {
		if l, ok := n.Protocol().(experiments.Leader); ok && l.Leader() && slices.Contains(s.machines, s.world.SelectorOf(n.ID())) {
			return s.world.SelectorOf(n.ID())
		}
	}
	return ""
}

// at does something later, unless the trouble is over by then.
func (s *spree) at(when sim.Time, do experiments.Calling) {
	if e := s.world.Engine; when < s.fault.Until {
		e.ScheduleAs(sim.NewCause(e.Source("fault "+s.fault.Name, sim.NoEntity), 0), when, do, sim.Event{Kind: e.Kind("monkey")})
	}
}

// strike injects a fault, unless there are too many. It aims at one machine, or at any if
// that is empty.
func (s *spree) strike(at sim.Time, machine string) {
	if s.room(at) == 0 {
		return
	}
	f := s.play(oneOf(&s.draw, s.pranks...), machine, &s.draw)
	if f.Kind.Name == "fail" && slices.ContainsFunc(s.lasting, func(l lasting) bool { return l.Kind == f.Kind }) && s.draw.Below(16) > 0 {
		return // a second failed disk ends most arrays, and then the rest of the run tests nothing
	}
	var length time.Duration
	if !f.Kind.Instant {
		length = s.length(f.Kind)
	}
	s.inject(f, at, length)
}

// room returns how many more faults may begin at a time.
func (s *spree) room(at sim.Time) int64 {
	if at >= s.fault.Until {
		return 0
	}
	s.lasting = slices.DeleteFunc(s.lasting, func(l lasting) bool { return l.endsBefore(at) })
	return s.atOnce - int64(len(s.lasting))
}

// inject schedules a fault for which there is room.
func (s *spree) inject(f *experiments.Fault, at sim.Time, length time.Duration) lasting {
	s.count++
	f.Name, f.At = fmt.Sprintf("%s-%d", s.fault.Name, s.count), at
	if !f.Kind.Instant {
		f.For, f.Lasts = min(length, s.fault.Until.Sub(at)), true
	}
	l := lasting{f, s.world.Inject(f, s.fault.Name)}
	s.lasting = append(s.lasting, l)
	return l
}

// length draws how long a fault lasts. Some are over before anybody has noticed them.
func (s *spree) length(kind *experiments.FaultKind) time.Duration {
	if s.fault.Lasts {
		return s.fault.For
	}
	means := []time.Duration{s.pace / 20, s.pace, 2 * s.pace, 4 * s.pace}
	if kind.Downs { // a restart matters, however quick it is
		means[3] = means[0]
	}
	usual := dist.Exponential(max(1, oneOf(&s.draw, means...)))
	return s.rounded(dist.Delay(cmp.Or(s.fault.Mend, usual), &s.draw))
}

func (s *spree) rounded(d time.Duration) time.Duration { return max(s.grid, d.Truncate(s.grid)) }

// Packet lays an ambush. Many bugs need a fault between two steps of a protocol, and a random
// time hardly ever falls there. Rare kinds of messages, such as votes, are ambushed about as often
// as frequent ones. It implements network.Observer.
func (s *spree) Packet(p network.Passage) {
	w, now := s.world, s.world.Engine.Now()
	if p.Step != network.Arrived || now >= s.fault.Until {
		return
	}
	kind := w.Network.Kind(p.Packet.Message)
	if wanted := s.prey.At(0, sim.HashString(kind)); wanted.Below(2) > 0 {
		return
	}
	ends := []string{w.SelectorOf(p.Packet.From), w.SelectorOf(p.Packet.To)}
	if ends = slices.DeleteFunc(ends, func(name string) bool { return !slices.Contains(s.machines, name) }); len(ends) == 0 {
		return
	}
	s.seen[kind]++
	often := s.seen[kind] / uint64(1+now.Sub(sim.Start)/s.pace) // between two faults
	rest := s.pace
	if s.alone { // its steps are those of its disks, which take many more tries to hit
		often, rest = often/16, rest/16
	}
	if now <= max(s.fault.At, s.resting) || s.picky && often > 3 || s.draw.Below(2+often*min(often, 4)) > 0 {
		return
	}
	s.resting = now.Add(oneOf(&s.draw, 0, rest, 2*rest))
	delay := time.Duration(s.draw.Below(1+uint64(now.Sub(p.Packet.Sent)))) / oneOf[time.Duration](&s.draw, 1, 4)
	at := sim.Start.Add(now.Add(delay).Sub(sim.Start).Truncate(time.Microsecond) + time.Microsecond)
	s.at(at, func() { s.pounce(ends) })
}

// Fault implements network.Observer.
func (*spree) Fault(*network.Effect) {}

// pounce strikes some of the machines now. The end of a fault can come at the worst moment,
// too, so it may heal all others first.
func (s *spree) pounce(machines []string) {
	if s.draw.Below(2) == 0 {
		for _, l := range s.lasting {
			if !l.Target.Components { // a message means nothing to a disk
				l.heal()
			}
		}
	}
	for _, name := range machines {
		if s.draw.Below(6) > 0 {
			s.strike(s.world.Engine.Now().Add(time.Microsecond), name)
		}
	}
}

func oneOf[T any](draw *sim.Stream, all ...T) T { return all[draw.Below(uint64(len(all)))] }
