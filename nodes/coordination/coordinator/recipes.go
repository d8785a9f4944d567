package coordinator

import (
	"fmt"
	"slices"
	"strings"
)

// Lock is one client's part in a fair lock. Each candidate creates an ephemeral, sequential
// node and watches the one before it. The first node holds the lock. A leader election is
// a lock that nobody releases.
//
// A holder stops when it is disconnected, which is normally before its session expires.
// A paused holder cannot stop, so whatever the lock protects must check the fencing token.
type Lock struct {
	*Client
	dir     string
	changed func(token uint64)
	defect  Defect

	wanted, leaving bool
	token           uint64
	created         string // path from the last reply to Create
	round           uint64 // replies and watches of earlier rounds are ignored
}

// NewLock returns the lock at a path. A client has at most one Lock for each path. changed
// is called with the fencing token when the client gets the lock, and with 0 when it must stop.
func NewLock(c *Client, dir string, changed func(token uint64)) *Lock {
	l := &Lock{Client: c, dir: dir, changed: changed}
	c.Listen(func(connected bool) {
		if connected {
			l.look()
		} else if l.defect != UntilExpired || c.session == 0 {
			l.hold(0)
		}
	})
	return l
}

// Acquire joins the queue, and joins it again in each new session until Release.
func (l *Lock) Acquire() {
	l.wanted = true
	l.look()
}

// Release gives up the lock, or the place in the queue.
func (l *Lock) Release() {
	l.wanted, l.leaving = false, true
	l.hold(0)
	l.look()
}

func (l *Lock) hold(token uint64) {
	if token != l.token {
		l.token = token
		l.changed(token)
	}
}

// look reads the queue and takes the next step. Every step starts here, so a step whose
// reply was lost needs no special case.
func (l *Lock) look() {
	l.round++
	l.watches = slices.DeleteFunc(l.watches, func(t task) bool { return strings.HasPrefix(t.Path, l.dir+"/") })
	round := l.round
	l.Do(Request{Op: Children, Path: l.dir}, func(queue []Node) {
		if round == l.round {
			l.step(queue)
		}
	}, nil)
}

func (l *Lock) step(queue []Node) {
	prefix := fmt.Sprintf("%s/%d-", l.dir, l.session)
	if l.defect == OwnerByName {
		prefix = fmt.Sprintf("%s/%s-", l.dir, l.env.Name())
	}
	place := slices.IndexFunc(queue, func(n Node) bool {
		return strings.HasPrefix(n.Path, prefix) && (l.defect != UnmarkedNode || n.Path == l.created)
	})
	if l.leaving && l.defect == BlindRelease && len(queue) > 0 {
		place = 0
	}
	l.leaving = l.leaving && place >= 0
	switch {
	case l.leaving:
		l.Do(Request{Op: Delete, Path: queue[place].Path}, func([]Node) {
			l.leaving = false
			l.look()
		}, nil)
	case !l.wanted:
	case place < 0:
		l.Do(Request{Op: Create, Path: prefix, Ephemeral: true, Sequential: true}, func(made []Node) {
			for _, n := range made {
				l.created = n.Path
			}
			l.look()
		}, nil)
	case place == 0:
		l.hold(queue[0].Created)
	case l.defect == Herd:
		l.await(queue[0], queue[place])
	default:
		l.await(queue[place-1], queue[place])
	}
}

// await looks again when a node is gone. Its owner may have died without holding the lock.
func (l *Lock) await(before, own Node) {
	round := l.round
	gone := func() {
		if l.defect == TrustedWatch {
			l.hold(own.Created)
		} else if round == l.round {
			l.look()
		}
	}
	l.Do(Request{Op: Get, Path: before.Path}, func(found []Node) {
		if len(found) == 0 {
			gone()
		}
	}, gone)
}

// Membership is one client's part in a group. Each member has an ephemeral node whose data
// is its address. A machine that restarts is listed twice until its old session expires.
type Membership struct {
	client   *Client
	dir      string
	changed  func(members []Node)
	defect   Defect
	watching uint64 // the session whose watch has not fired; otherwise 0
}

// Join enters the group at a path in each session of a client that has not yet connected.
// It calls changed with each new list of members.
func Join(c *Client, dir string, changed func(members []Node)) *Membership {
	m := &Membership{client: c, dir: dir, changed: changed}
	c.Listen(func(bool) {
		if m.watching != c.session {
			c.Do(Request{Op: Create, Path: fmt.Sprint(dir, "/", c.session), Data: uint64(c.env.ID()), Ephemeral: true}, func([]Node) { m.read() }, nil)
		}
	})
	return m
}

func (m *Membership) read() {
	m.watching = 0
	list := Request{Op: Children, Path: m.dir}
	done := func(members []Node) {
		m.watching = m.client.session
		m.changed(members)
	}
	if m.defect == LateWatch {
		m.client.Do(list, func(members []Node) { m.client.Do(list, func([]Node) { done(members) }, m.read) }, nil)
		return
	}
	m.client.Do(list, done, m.read)
}
