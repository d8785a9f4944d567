package hdfs

import (
	"time"

	"nines/sim"
)

// safeMode is how far a restarted NameNode has come in waiting for block reports. Until they
// are in, it would take most blocks for lost, and copy them.
type safeMode struct {
	entered sim.Time
	reached sim.Time // since when enough blocks are reported; sim.Never: they are not
}

// tail lets a standby leave safe mode too. After a while it reads the log, to learn which blocks
// it must have heard of.
func (n *nameNode) tail(after time.Duration) {
	n.env.After(after, func() {
		again := func() { n.tail(n.options.Roll) }
		if !n.starting {
			return
		}
		n.newEditLog(n.env, again).ask(getEdits{}, true, func(acks []journalAck) {
			if standby := (term{nameNode: n, names: n.replay(recoverLog(segmentsOf(acks)))}); n.term == nil && standby.reported() {
				n.starting = false
			} else {
				again()
			}
		})
	})
}

func (t *term) enterSafeMode() {
	t.entered, t.reached = t.env.Monotonic(), sim.Never
	if t.reported() { // as a standby it has had them for a while
		t.reached = min(t.entered, t.loaded.Add(t.options.Heartbeat))
	}
	if !t.leaveSafeMode() {
		t.env.Begin(InSafeMode)
		t.pollSafeMode()
	}
}

func (t *term) pollSafeMode() {
	t.env.After(time.Second, func() {
		if t.term != t {
			return
		}
		if t.changed {
			if t.changed = false; !t.reported() {
				t.reached = sim.Never
			} else {
				t.reached = min(t.reached, t.env.Monotonic())
			}
		}
		if !t.leaveSafeMode() {
			t.pollSafeMode()
		}
	})
}

// leaveSafeMode does so if it is time, and tells whether it has.
func (t *term) leaveSafeMode() bool {
	now, o := t.env.Monotonic(), t.options.SafeMode
	timedOut := o.Longest != 0 && now.Sub(t.entered) >= o.Longest
	if t.names.blocks > 0 && now < t.reached.Add(o.Extension) && !timedOut {
		return false
	}
	t.starting, t.changed = false, true
	t.env.Over(InSafeMode)
	for i := range t.peers {
		t.moved[i] = t.peers[i].original != t.allDisks() || t.peers[i].leaving
	}
	return true
}

// reported tells whether enough blocks have their minimum of replicas.
func (t *term) reported() bool {
	allowed := t.names.blocks - t.names.blocks*t.options.SafeMode.PerMillion/million
	absent := t.marks()
	for i := range t.peers {
		absent[i] = t.peers[i].original != t.allDisks()
	}
	for id := range t.affected(absent, t.unusual()) {
		b, status := t.names.describe(id)
		if status != current {
			continue
		}
		c := t.classify(b)
		isSafe := c.scheme.stores
		if c.scheme.pieces > 1 {
			isSafe = c.scheme.decodes
		}
		if !isSafe(c.readable()) {
			if allowed--; allowed < 0 {
				return false
			}
		}
	}
	return true
}
