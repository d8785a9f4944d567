package cache_test

import (
	"testing"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/nodestest"
	"nines/nodes/storage/cache"
)

func TestAValueIsServedForItsTimeToLive(t *testing.T) {
	w := newWorld(t, cache.Options{TTL: 20 * ms}, answer{5 * ms, 1}, answer{0, 2})
	w.read(7, 0, 10*ms, 20*ms-1, 20*ms)
	w.Wants(time.Second,
		"0s store read of 7", "5ms read at 0s: 1", "10ms read at 10ms: 1", "19.999999ms read at 19.999999ms: 1",
		"20ms store read of 7", "20ms read at 20ms: 2")
}

func TestACrashEmptiesTheMemory(t *testing.T) {
	w := newWorld(t, cache.Options{}, answer{0, 1}, answer{0, 2})
	w.read(7, 0, 1*ms, 4*ms)
	w.At(2*ms, func() { w.Node(w.cache).Crash() })
	w.At(3*ms, func() { w.Node(w.cache).Restart() })
	w.Wants(time.Second, "0s store read of 7", "0s read at 0s: 1", "1ms read at 1ms: 1", "4ms store read of 7", "4ms read at 4ms: 2")
}

func TestTheKeyThatWasNotUsedForTheLongestTimeIsEvicted(t *testing.T) {
	w := newWorld(t, cache.Options{Size: 2})
	w.read(1, 0, 2*ms)
	w.read(2, 1*ms)
	w.read(3, 3*ms)
	w.Run(4 * time.Millisecond)
	w.Lines = nil
	w.read(1, 4*ms)
	w.read(2, 5*ms)
	w.Wants(time.Second, "4ms read at 4ms: 9", "5ms store read of 2", "5ms read at 5ms: 9")
}

func TestSingleFlight(t *testing.T) {
	w := newWorld(t, cache.Options{SingleFlight: true}, answer{10 * ms, 1})
	w.read(7, 0, 3*ms, 6*ms)
	w.Wants(time.Second, "0s store read of 7", "10ms read at 0s: 1", "10ms read at 3ms: 1", "10ms read at 6ms: 1")
}

func TestWrites(t *testing.T) {
	for _, row := range []struct {
		options cache.Options
		last    []string
	}{
		{cache.Options{}, []string{"5ms store read of 7", "5ms read at 5ms: 9"}},
		{cache.Options{Update: true}, []string{"5ms read at 5ms: 2"}},
	} {
		w := newWorld(t, row.options, answer{0, 1}, answer{2 * ms, 0})
		w.read(7, 0, 2*ms, 5*ms)
		w.ask(ask.Write, 7, 2, 1*ms)
		w.Wants(time.Second, append([]string{
			"0s store read of 7", "0s read at 0s: 1", "1ms store write of 7", "2ms read at 2ms: 1", "3ms write at 1ms: 0"}, row.last...)...)
	}
}

// An expired value is better than none; after a write that may have taken effect,
// too, but not after one that has.
func TestStaleIfError(t *testing.T) {
	w := newWorld(t, cache.Options{TTL: 10 * ms, StaleIfError: 300 * ms},
		answer{0, 1}, answer{silence, 0}, answer{silence, 0}, answer{silence, 0})
	w.read(7, 0, 20*ms, 250*ms)
	w.ask(ask.Write, 7, 2, 130*ms)
	w.Wants(time.Second, "0s store read of 7", "0s read at 0s: 1",
		"20ms store read of 7", "120ms read at 20ms: 1",
		"130ms store write of 7", "230ms write at 130ms: no answer",
		"250ms store read of 7", "350ms read at 250ms: no answer")
}

// Each of these answers is older than what somebody was told before it came, or may
// be: it must not be in memory afterwards. The last read has to ask the store.
func TestLateAnswersAreNotKept(t *testing.T) {
	last := []string{"30ms store read of 7", "30ms read at 30ms: 9"}
	for _, row := range []struct {
		name    string
		options cache.Options
		answers []answer
		ask     func(w *world)
	}{
		{"a read is overtaken by a write", cache.Options{}, []answer{{10 * ms, 1}, {1 * ms, 0}}, func(w *world) {
			w.read(7, 0)
			w.ask(ask.Write, 7, 2, 1*ms)
		}},
		{"two reads see a write that is under way, and do not", cache.Options{}, []answer{{5 * ms, 2}, {10 * ms, 1}}, func(w *world) {
			w.read(7, 0, 1*ms)
		}},
		{"the key of the first one is evicted meanwhile", cache.Options{Size: 1}, []answer{{2 * ms, 2}, {10 * ms, 1}}, func(w *world) {
			w.read(7, 0, 1*ms)
			w.read(8, 5*ms)
		}},
		{"two writes are answered in another order", cache.Options{Update: true}, []answer{{10 * ms, 0}, {5 * ms, 0}}, func(w *world) {
			w.ask(ask.Write, 7, 2, 0)
			w.ask(ask.Write, 7, 3, 1*ms)
		}},
	} {
		for _, unleased := range []bool{false, true} {
			row.options.Unleased = unleased
			w := newWorld(t, row.options, row.answers...)
			row.ask(w)
			w.Run(29 * time.Millisecond)
			w.Lines = nil
			w.read(7, 30*ms)
			w.Run(time.Second)
			if kept := len(w.Lines) != len(last); kept != unleased {
				t.Errorf("%s: without leases %v, and then %q", row.name, unleased, w.Lines)
			}
		}
	}
}

// A late answer that says nothing new does no harm to what is in memory.
func TestALateAnswerThatIsTrue(t *testing.T) {
	w := newWorld(t, cache.Options{}, answer{10 * ms, 2}, answer{1 * ms, 0}, answer{1 * ms, 2})
	w.read(7, 0, 5*ms, 12*ms)
	w.ask(ask.Write, 7, 2, 1*ms)
	w.Wants(time.Second, "0s store read of 7", "1ms store write of 7", "2ms write at 1ms: 0", "5ms store read of 7", "6ms read at 5ms: 2",
		"10ms read at 0s: 2", "12ms read at 12ms: 2")
}

// A read that was overtaken by a write sees 2, of another write that is under way.
// Who asks after that must not be told what was asked for before.
func TestNobodyWaitsForAnOlderAnswer(t *testing.T) {
	w := newWorld(t, cache.Options{SingleFlight: true}, answer{10 * ms, 2}, answer{1 * ms, 0}, answer{10 * ms, 1}, answer{1 * ms, 2})
	w.read(7, 0, 5*ms, 11*ms)
	w.ask(ask.Write, 7, 1, 1*ms)
	w.Wants(time.Second, "0s store read of 7", "1ms store write of 7", "2ms write at 1ms: 0", "5ms store read of 7", "10ms read at 0s: 2",
		"11ms store read of 7", "12ms read at 11ms: 2", "15ms read at 5ms: 1")
}

// either is the store of the others on the first node, and a cache on them.
type either struct {
	*cache.Cache
	stores bool
}

func (e *either) Start(env *nodes.Env) {
	if e.stores = env.ID() == env.Members()[0]; !e.stores {
		e.Cache.Start(env)
	}
}

func (e *either) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	if e.stores {
		env.Reply(ask.Answer{Outcome: ask.OK, Result: ask.Value(env.Monotonic())})
		return
	}
	e.Cache.Receive(env, from, m)
}

func TestConformance(t *testing.T) {
	for _, o := range []cache.Options{
		{Size: 3, TTL: 300 * ms, Jitter: 100 * ms, SingleFlight: true, StaleIfError: time.Second},
		{Update: true},
	} {
		nodestest.Conformance(t, nodestest.Suite{
			Boot: func() nodes.Protocol {
				o.Dial = func(env *nodes.Env) *ask.Caller { return dial(env.Members()[0])(env) }
				return &either{Cache: cache.New(o)}
			},
			Request: func(n uint64) nodes.Message {
				o := ask.Operation{ID: ask.ID(n), Verb: ask.Read, Key: n % 5}
				if n%4 == 0 {
					o.Verb, o.Arg = ask.Write, ask.Value(n)
				}
				return ask.Request{Operation: o, Remaining: 500 * ms}
			},
		})
	}
}

// One request refreshes an expired value while readers get it at once. After the grace they wait.
func TestStaleWhileRevalidate(t *testing.T) {
	w := newWorld(t, cache.Options{TTL: 10 * ms, StaleWhileRevalidate: 10 * ms}, answer{0, 1}, answer{5 * ms, 2})
	w.read(7, 0, 12*ms, 13*ms, 18*ms, 32*ms)
	w.Wants(time.Second, "0s store read of 7", "0s read at 0s: 1",
		"12ms read at 12ms: 1", "12ms store read of 7", "13ms read at 13ms: 1",
		"18ms read at 18ms: 2", "32ms store read of 7", "32ms read at 32ms: 9")
}

// A fill that a write has overtaken is not served even as a stale value.
func TestAnOvertakenFillIsNeverServed(t *testing.T) {
	for _, o := range []cache.Options{{TTL: ms, StaleIfError: time.Second}, {TTL: ms, StaleWhileRevalidate: time.Second}} {
		w := newWorld(t, o, answer{10 * ms, 1}, answer{0, 0}, answer{silence, 0})
		w.read(7, 0, 20*ms)
		w.ask(ask.Write, 7, 2, 1*ms)
		w.Run(15 * ms)
		w.Lines = nil
		w.Wants(time.Second, "20ms store read of 7", "120ms read at 20ms: no answer")
	}
}
