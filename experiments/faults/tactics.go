package faults

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/network"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

const (
	chaseName  = "chase"
	holdName   = "hold"
	bounceName = "bounce"
)

// tactics says in how many runs each is used, and with which faults. Most runs chase, because there
// are few later rounds without that. Bugs that need a late message take the most tries.
var tactics = map[string]struct {
	percent uint64
	pranks  []prank
}{
	chaseName: {85, []prank{
		{kind: "partition"}, {kind: "partition"}, {kind: "partition", params: "{hold: true}"},
		{kind: "one-way"}, {kind: "one-way", params: "{hold: true}"},
		{kind: "pause"}, {kind: "crash"}, {kind: "kill"},
	}},
	holdName:   {65, []prank{{kind: lateMessageName}, {kind: "one-way", params: "{hold: true}"}, {kind: "partition", params: "{hold: true}"}}},
	bounceName: {35, []prank{{kind: "crash"}, {kind: "kill"}, {kind: "amnesia", forgets: true}}},
}

func (m *monkey) hasTactics() bool { return m.tactics != nil && m.unplayableTactics() == "" }

// unplayableTactics says why the tactics have no effect, if kinds allows none of their faults.
func (m *monkey) unplayableTactics() string {
	var needed []string
	for _, name := range m.tactics {
		for _, p := range tactics[name].pranks {
			if m.allows(p) {
				return ""
			}
			needed = words.Once(needed, p.kind)
		}
	}
	if needed == nil {
		return ""
	}
	return "`kinds` would have to include " + words.List(needed, "or")
}

// tacticalFaultsMax keeps a run cheap in which every message invites a fault.
const tacticalFaultsMax = 100

const (
	pacesPerSpan = 10 // the span is the time of the whole trouble
	tacticalRoom = 2  // faults at once that the tactics need for themselves
)

// One in so many runs has:
const (
	randomFaultsOdds = 6 // faults at random times, too
	handicapOdds     = 3 // a handicap, unless it has those
	longCalmOdds     = 6 // a long calm
)

// waitsPerSpan are the choices of patience.
var waitsPerSpan = []time.Duration{2, 4, 8}

// tactician is a monkey that follows the protocol of one system. All that it does are ordinary
// faults at whole microseconds, so a scenario that lists them has the same run.
//
// Each run has a style: the system, the tactics, their faults, and the kinds of messages that they
// wait for. A bug usually needs the same move several times, which a run that mixes all moves rarely has.
type tactician struct {
	*spree
	style     sim.Stream
	watch     *watch
	begin     sim.Time // of the faults
	lastApart sim.Time

	// A tactic that the run does not use is nil.
	chase  *chase
	hold   *hold
	bounce *bounce
}

// follow draws a style, and begins to watch the messages.
func (s *spree) follow() {
	t := &tactician{spree: s, style: s.world.Engine.Key("monkey.style", sim.HashString(s.fault.Name)).At(0, 0)}
	s.pace = max(1, t.span()/pacesPerSpan)
	t.watch = newWatch(s, &t.style)
	t.chooseTactics()
	t.begin = s.fault.At.Add(t.calm())
	s.world.Network.Observe(t)

	hasNoTactic := t.chase == nil && t.hold == nil && t.bounce == nil
	hasSpareRoom := s.atOnce > tacticalRoom && s.fault.Every == nil
	switch {
	case hasNoTactic, hasSpareRoom && oneIn(&t.style, randomFaultsOdds):
		s.wait(s.fault.At)
	case hasSpareRoom && oneIn(&t.style, handicapOdds):
		t.at(t.begin, t.handicap)
	}
}

// calm draws the time before the first fault. In a long one logs and counters grow, so that the first
// leader's last messages look newer than those of the next.
func (t *tactician) calm() time.Duration {
	calm := time.Duration(t.draw.Below(uint64(t.pace)))
	holdsLast := t.hold != nil && (t.hold.prey == lastReplies || t.hold.prey == lastOrders)
	if oneIn(&t.style, longCalmOdds) || holdsLast {
		return 2 * (t.pace + calm)
	}
	return calm
}

// handicap widens the gaps between the steps of the protocol for the whole trouble: disks are slow,
// or the links of some members lose, repeat and reorder messages.
func (t *tactician) handicap() {
	pranks := t.favourites(
		prank{kind: "slow-disk", params: "{factor: 100}"},
		prank{kind: "degrade", params: "{loss: 30%}"},
		prank{kind: "degrade", params: "{duplicate: 50%, reorder: 50%}"},
		prank{kind: "degrade", params: "{delay: 'lognormal(10ms, 2)', duplicate: 20%}"},
	)
	if pranks == nil {
		return
	}
	p, members := oneOf(&t.style, pranks...), t.watch.members
	if p.kind == "degrade" || toss(&t.style) {
		members = t.someMembers(oneOf(&t.draw, members...), len(members)/2)
	}
	t.try(t.aim(p, members), t.span())
}

// someMembers draws a group of at most a size, in which one member is given.
func (t *tactician) someMembers(first string, size int) []string {
	group := []string{first}
	for range size - 1 {
		group = words.Once(group, oneOf(&t.draw, t.watch.members...))
	}
	return group
}

// chooseTactics draws at least one.
func (t *tactician) chooseTactics() {
	var chosen []string
	for chosen == nil {
		for _, name := range t.tactics {
			if t.style.Below(100) < tactics[name].percent {
				chosen = append(chosen, name)
			}
		}
	}
	if slices.Contains(chosen, chaseName) {
		t.chase = newChase(t)
	}
	if slices.Contains(chosen, bounceName) {
		t.bounce = newBounce(t)
	}
	if slices.Contains(chosen, holdName) {
		t.hold = newHold(t)
	}
}

// Packet shows the tactics each step of the protocol. It implements network.Observer.
func (t *tactician) Packet(p network.Passage) {
	if t.now() >= t.fault.Until {
		return
	}
	s, concerns := t.watch.see(p)
	if !concerns {
		return
	}
	t.show(s)
	if t.watch.mayAnnounceLead(s) {
		t.soon(func() {
			if lead, ok := t.watch.seeLead(s.from); ok {
				t.show(lead)
			}
		})
	}
}

func (t *tactician) show(s step) {
	if s.at < t.begin {
		return
	}
	if t.chase != nil {
		t.chase.see(s)
	}
	if t.bounce != nil {
		t.bounce.see(s)
	}
	if t.hold != nil {
		t.hold.see(s)
	}
}

func (t *tactician) now() sim.Time { return t.world.Engine.Now() }

func (t *tactician) span() time.Duration { return t.fault.Until.Sub(t.fault.At) }

// next returns the next whole microsecond.
func (t *tactician) next() sim.Time {
	return sim.Start.Add(t.now().Sub(sim.Start).Truncate(time.Microsecond) + time.Microsecond)
}

// soon does what an observer of the network may not do itself.
func (t *tactician) soon(do func()) { t.at(t.next(), do) }

// apart is soon for what ends faults. A scenario ends those of one instant in the order of their
// beginnings, so each such action has an instant of its own, and keeps that order.
func (t *tactician) apart(do func()) {
	t.lastApart = max(t.next(), t.lastApart.Add(time.Microsecond))
	t.at(t.lastApart, do)
}

// try injects a fault if the monkey's limits allow it.
func (t *tactician) try(f *experiments.Fault, length time.Duration) (l lasting, ok bool) {
	if t.room(t.next()) == 0 || t.count >= tacticalFaultsMax || t.next() < t.resting {
		return l, false
	}
	if t.fault.Every != nil {
		t.resting = t.next().Add(dist.Delay(t.fault.Every, &t.draw))
	}
	if t.fault.Lasts || t.fault.Mend != nil {
		length = t.length(f.Kind)
	}
	return t.inject(f, t.next(), length), true
}

// patience draws for how long a fault waits for the step that ends it, which may never come.
func (t *tactician) patience() time.Duration {
	return t.rounded(t.span() / oneOf(&t.draw, waitsPerSpan...))
}

func (t *tactician) isCut(r route) bool { return t.world.Network.Severed(r.from.id, r.to.id) }

// favourites draws the pranks of a style among those that the monkey may play: often only one.
func (t *tactician) favourites(pranks ...prank) []prank {
	pranks = slices.DeleteFunc(slices.Clone(pranks), func(p prank) bool { return !t.mayPlay(p) })
	if len(pranks) == 0 {
		return nil
	}
	if toss(&t.style) {
		return []prank{oneOf(&t.style, pranks...)}
	}
	return pranks
}
