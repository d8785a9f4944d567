package coordinator

import (
	"fmt"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/internal/packed"
	"nines/sim"
	"nines/sim/dist"
)

// Recipe is what workers use the coordinator for.
type Recipe uint8

const (
	Locking  Recipe = iota // take the lock, do one job, release it
	Electing               // keep the lock, and do one job after another
	Joining                // follow the members of the group
)

// Serve is what workers can be asked for. Only a holder, or a connected member, does it.
var Serve = &ask.Verb{Name: "serve", Noun: "request for KEY", Does: "asks for KEY"}

// What workers and their storage tell of themselves.
var (
	Holding     = &nodes.Event{Name: "holding", Noun: "turn with the lock", Doc: "a worker believes that it holds the lock or is the leader"}
	Updated     = &nodes.Event{Name: "job-done", Unit: "finished jobs", Frequent: true, Doc: "the storage accepted the writes of jobs"}
	Overwritten = &nodes.Event{Name: "lost-update", Noun: "stale write", Unit: "lost updates", Doc: "the storage accepted a write that was based on an old read; the measure `amount` counts the updates that came in between"}
	Fenced      = &nodes.Event{Name: "fenced", Noun: "fenced request", Doc: "the storage refused a worker, because it had seen a higher fencing token"}
	Viewed      = &nodes.Event{Name: "new-view", Unit: "new member lists", Frequent: true, Doc: "workers got new lists of the members of their group"}
	Missed      = &nodes.Event{Name: "missed-change", Noun: "missed change", Doc: "a worker read a change of its group that its watch had not announced"}
)

// Worker is a nodes.Protocol that follows a recipe. A job reads the counter of a Storage,
// takes some time, and writes the counter plus one. Each incarnation needs its own copy.
type Worker struct {
	Dial    func(*nodes.Env) *Client
	Recipe  Recipe
	Path    string
	Storage nodes.ID
	Job     dist.Distribution // its length; with Joining, the time between two checks of the list
	Defect  Defect

	env    *nodes.Env
	client *Client
	lock   *Lock
	timer  *nodes.Timer
	job    access // under way if it has a token
	jobs   uint64
}

// Start opens a session and begins the recipe.
func (w *Worker) Start(env *nodes.Env) {
	w.env, w.client = env, w.Dial(env)
	if w.Recipe == Joining {
		w.join()
		return
	}
	w.timer = env.NewTimer("job", w.write)
	w.lock = NewLock(w.client, w.Path, func(token uint64) {
		if token == 0 {
			env.Over(Holding)
			return
		}
		env.Begin(Holding)
		w.read()
	})
	w.lock.defect = w.Defect
	w.lock.Acquire()
}

// Leader tells whether the worker believes that it holds the lock.
func (w *Worker) Leader() bool { return w.lock != nil && w.lock.token != 0 }

// Receive handles notices, and requests to Serve.
func (w *Worker) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	switch {
	case w.client.Receive(m):
	case w.Leader() || w.Recipe == Joining && w.client.connected:
		env.Reply(ask.Answer{Outcome: ask.OK})
	default:
		env.Reply(refusal("not in charge"))
	}
}

func (w *Worker) wait() {
	draws := w.env.Draw("job")
	w.timer.Reset(max(dist.Delay(w.Job, &draws), time.Millisecond))
}

func (w *Worker) read() {
	if w.lock.token == 0 || w.job.token != 0 {
		return
	}
	w.jobs++
	w.job = access{token: w.lock.token, job: w.jobs}
	w.env.Call(w.Storage, w.job, w.client.timeout/3, func(m nodes.Message, _ bool) {
		a, _ := m.(ask.Answer)
		w.job.write, w.job.read = a.Outcome == ask.OK, uint64(a.Result)
		w.wait()
	})
}

func (w *Worker) write() {
	if w.job.write && w.job.token == w.lock.token {
		w.env.Call(w.Storage, w.job, w.client.timeout/3, func(nodes.Message, bool) { w.finish() })
	} else {
		w.finish()
	}
}

func (w *Worker) finish() {
	w.job = access{}
	if w.Recipe == Locking {
		w.lock.Release()
		w.lock.Acquire()
	}
	w.read()
}

// join follows the group, and checks now and then that the watch has missed nothing.
func (w *Worker) join() {
	var view []Node
	group := Join(w.client, w.Path, func(members []Node) {
		view = members
		w.env.Tell(Viewed, 1)
	})
	group.defect = w.Defect
	w.timer = w.env.NewTimer("check", func() {
		w.wait()
		if w.client.busy {
			return
		}
		w.client.Do(Request{Op: Children, Path: w.Path}, func(members []Node) {
			if group.watching == w.client.session && !slices.Equal(members, view) {
				w.env.Tell(Missed, 0)
			}
		}, nil)
	})
	w.client.Listen(func(bool) { w.wait() })
}

// access is the read or the write of a job.
type access struct {
	token, job uint64
	write      bool
	read       uint64 // the version that a write is based on
}

func (a access) String() string {
	return fmt.Sprintf("%s with token %d", [...]string{"read", "write"}[packed.Bit(a.write)], a.token)
}

func (a access) Size() int64        { return nodes.WireSize(3) }
func (a access) Fold(d *sim.Digest) { d.Word(a.token) }

// Storage is the nodes.Protocol of what the lock protects. It keeps only the version of
// the counter, which is enough to notice lost updates. It stands for a reliable service,
// so all incarnations share one Storage.
type Storage struct {
	Fencing bool // refuse tokens below the highest that it has seen

	version uint64
	last    access
}

// Start does nothing.
func (s *Storage) Start(*nodes.Env) {}

// Receive does a read or a write. Reads raise the fence too. Otherwise an old holder could
// write between the read and the write of the new one.
func (s *Storage) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	a := m.(access)
	switch {
	case a.token == s.last.token && a.job < s.last.job:
		return // its worker has given up waiting
	case a.token < s.last.token && s.Fencing:
		env.Tell(Fenced, 0)
		env.Reply(refusal("old token"))
		return
	case a.write:
		if a.read < s.version {
			env.Tell(Overwritten, int64(s.version-a.read))
		}
		s.version++
		env.Tell(Updated, 1)
	}
	s.last = a
	env.Reply(ask.Answer{Outcome: ask.OK, Result: ask.Value(s.version)})
}
