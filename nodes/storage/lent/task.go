package lent

import (
	"nines/nodes"
	"nines/nodes/storage/erasure"
)

// task moves the pieces of one file, for a client or for a repair.
type task struct {
	*Cluster
	env     *nodes.Env
	repair  bool
	flows   []*nodes.Flow
	stopped bool
}

func (t *task) stop() {
	t.stopped = true
	for _, f := range t.flows {
		f.Stop()
	}
}

func (t *task) call(at place, m nodes.Message, done func(answer)) {
	t.env.Call(t.devices[at.device], m, t.options.Timeout, func(reply nodes.Message, _ bool) {
		if a, _ := reply.(answer); !t.stopped {
			done(a)
		}
	})
}

// stream takes the time of a piece, to a device or from it.
func (t *task) stream(at place, up bool, done func(ok bool)) {
	route := []nodes.Stop{{Node: t.devices[at.device], Disk: 1}, {Node: t.env.ID()}}
	if up {
		route[0], route[1] = route[1], route[0]
	}
	t.flows = append(t.flows, t.env.Stream(nodes.Stream{Route: route, Bytes: t.options.PieceSize(), Patience: t.options.Timeout}, func(b *nodes.Breach) {
		if b == nil && t.repair {
			t.observer.moved(up)
		}
		done(b == nil)
	}))
}

// round is a set of devices, of which a task uses as many as it needs.
type round struct {
	ready    []place
	greeting int // devices that have not answered hello yet
	working  int // transfers under way
	over     bool
}

// begin calls advance whenever a device is ready. A client greets all devices and uses the first
// that answer, so that it need not wait for an absent one. A repair has the time to try them in turn.
func (t *task) begin(r *round, places []place, advance func()) {
	if t.repair {
		r.ready = places
		advance()
		return
	}
	r.greeting = len(places)
	for _, at := range places {
		t.call(at, hello{identity: at.identity}, func(a answer) {
			if r.greeting--; a.status == served {
				r.ready = append(r.ready, at)
			}
			if !r.over {
				advance()
			}
		})
	}
}

func (r *round) take() (at place) {
	at, r.ready = r.ready[0], r.ready[1:]
	r.working++
	return at
}

// download reads as many pieces as are needed, and decodes them. It tells checked of each answer
// whether it is good. For a piece that is missing or has the wrong hash, it takes another. Only
// pieces that match their hashes are decoded, so a device can withhold data but cannot falsify it.
// done is called at most once.
func (t *task) download(h hashes, places []place, checked func(at place, good bool), done func(whole content, ok bool)) {
	var r round
	var present erasure.Set
	var advance func()
	pieces := make([]content, t.code.pieces)
	got := func(at place, a answer) {
		good := a.status == served && h.fit(at.index, a.content)
		if good {
			pieces[at.index] = a.content
			present.Add(at.index)
		}
		if r.working--; a.status != unavailable {
			checked(at, good)
		}
		advance()
	}
	advance = func() {
		lacking := t.code.needed - present.Len()
		if r.over = lacking == 0; r.over {
			done(t.code.decode(pieces, present), true)
			return
		}
		hopeless := r.working+len(r.ready)+r.greeting < lacking
		for !hopeless && r.working < lacking && len(r.ready) > 0 {
			at := r.take()
			t.fetch(at, func(a answer) { got(at, a) })
		}
		if r.over = hopeless && r.working == 0; r.over {
			done(content{}, false)
		}
	}
	t.begin(&r, places, advance)
}

func (t *task) fetch(at place, done func(answer)) {
	t.call(at, get{place: at}, func(a answer) {
		if a.status != served {
			done(a)
			return
		}
		t.stream(at, false, func(ok bool) {
			if !ok {
				a = answer{}
			}
			done(a)
		})
	})
}

// upload stores the pieces with some indexes, each on another device. Once enough are stored and
// none is under way, it does not wait for more devices.
func (t *task) upload(pieces []content, indexes []int, places []place, enough int, done func(stored []place)) {
	var r round
	var stored []place
	var advance func()
	advance = func() {
		for len(indexes) > 0 && len(r.ready) > 0 {
			at := r.take()
			at.index, indexes = indexes[0], indexes[1:]
			t.deliver(at, pieces[at.index], func(ok bool) {
				if r.working--; ok {
					stored = append(stored, at)
				} else {
					indexes = append(indexes, at.index)
				}
				advance()
			})
		}
		if r.over = r.working == 0 && (len(stored) >= enough || len(stored)+r.greeting < enough); r.over {
			done(stored)
		}
	}
	t.begin(&r, places, advance)
}

func (t *task) deliver(at place, piece content, done func(ok bool)) {
	t.stream(at, true, func(ok bool) {
		if !ok {
			done(false)
			return
		}
		t.call(at, put{place: at, content: piece}, func(a answer) { done(a.status == served) })
	})
}
