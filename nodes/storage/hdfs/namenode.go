package hdfs

import (
	"cmp"
	"maps"
	"slices"

	"nines/nodes"
	"nines/sim"
)

// nameNode hears the DataNodes. While it has a term it also serves clients and repairs blocks.
type nameNode struct {
	*Cluster
	env *nodes.Env
	blockMap
	journal *journal // if it is the only NameNode
	term    *term    // nil: it stands by

	loading  bool     // its image, after a restart
	starting bool     // it has not left safe mode since it was restarted
	loaded   sim.Time // by the node's clock, like all times here
}

// term is the time in which a NameNode is active.
type term struct {
	*nameNode
	log      *editLog
	names    *namespace      // nil until the log is recovered
	ready    bool            // and its first segment is open
	requests []nodes.Request // that wait for that
	seals    []seal          // that wait for block reports
	safeMode
	repairs
}

// What a controller asks its NameNode, and the other one.
type (
	checkHealth struct{ tcp }
	activate    struct {
		tcp
		anew bool // the other one has been active since
	}
	stepDown struct{ tcp }
	health   struct {
		tcp
		healthy, active bool
	}
)

func (n *nameNode) Start(env *nodes.Env) {
	n.env, n.starting = env, !n.firstStart(env)
	n.blockMap = n.newBlockMap(!n.starting)
	if n.machines.JournalNodes == nil {
		n.journal = &journal{cluster: n.Cluster}
		n.journal.Start(env)
	}
	whenActive := func(f func(*term)) func() {
		return func() {
			if n.Leader() {
				f(n.term)
			}
		}
	}
	env.Every("search for dead DataNodes", n.options.scanEvery(), n.searchDead)
	env.Every("repair round", n.options.Heartbeat, whenActive((*term).round))
	env.Every("check of copy orders", n.options.CopyTimeout, whenActive((*term).expireOrders))
	env.Every("check of leases and leavers", leavingCheck, whenActive((*term).tidy))
	if n.journal == nil {
		env.Every("roll", n.options.Roll, whenActive(func(t *term) { t.log.roll(t.apply) }))
	}
	n.searched, n.loaded = env.Monotonic(), env.Monotonic()
	if !n.starting {
		if env.ID() == n.machines.NameNodes[0] {
			n.activate()
		}
		return
	}
	n.loading = true
	env.After(n.options.Startup, func() {
		if n.loading, n.loaded = false, env.Monotonic(); n.journal != nil {
			n.activate()
		} else {
			n.tail(2*n.options.Heartbeat + n.options.SafeMode.Extension)
		}
	})
}

// Leader tells whether the NameNode believes that it is active.
func (n *nameNode) Leader() bool { return n.term != nil && n.term.ready }

func (n *nameNode) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	switch m := m.(type) {
	case heartbeat:
		n.hear(blockReport{heartbeat: m}, true)
	case blockReport:
		n.hear(m, false)
	case request, blockRequest:
		if n.term == nil {
			env.Reply(response{refusal: standingBy})
		} else {
			n.term.serve(env.Request())
		}
	case checkHealth:
		env.Reply(health{healthy: !n.loading, active: n.term != nil})
	case activate:
		if m.anew {
			n.stepDown()
		}
		if n.term == nil && !n.loading {
			n.activate()
		}
	case stepDown:
		n.stepDown()
		env.Reply(health{})
	default:
		n.journal.Receive(env, from, m)
	}
}

// activate begins a term.
func (n *nameNode) activate() {
	usual := n.firstStart(n.env) && n.epochs == 0 && n.env.ID() == n.machines.NameNodes[0]
	t := &term{nameNode: n, repairs: newRepairs()}
	n.term, n.epochs, t.log = t, n.epochs+1, n.newEditLog(n.env, func() {
		n.env.Tell(Aborted, 0)
		n.options.Exit(n.env.ID())
	})
	recovered := n.recovering()
	t.log.recover(func(log []segment) {
		recovered(log)
		t.names = n.replay(log)
		for _, number := range slices.Sorted(maps.Keys(t.names.open)) {
			t.names.open[number].touched = n.env.Monotonic()
		}
		t.log.roll(func(e edit) {
			t.apply(e)
			t.begin(usual && e.txid == 1)
		})
	})
}

// begin goes to work. Unless this is the very first term, another NameNode may have ordered
// deletions that no report has shown yet.
func (t *term) begin(first bool) {
	if t.ready, t.changed = true, true; !first {
		t.env.Tell(Activated, 0)
	}
	for i := range t.peers {
		p := &t.peers[i]
		p.fresh, p.orders, p.invalidated = first, nil, nil
		t.moved[i] = p.original != t.allDisks() || p.leaving
	}
	t.refresh()
	if t.starting {
		t.enterSafeMode()
	}
	for _, r := range t.requests {
		t.env.SetCause(r.Cause())
		t.serve(r)
	}
	t.requests = nil
}

func (n *nameNode) stepDown() {
	t := n.term
	if t == nil {
		return
	}
	n.term, t.log.closed = nil, true
	n.env.Over(InSafeMode)
	n.env.Over(Repairing)
	for _, s := range t.seals {
		s.alarm.Stop()
		t.requests = append(t.requests, s.Request)
	}
	for _, r := range t.requests {
		r.Reply(n.env, response{refusal: standingBy})
	}
}

// KeptCauses names those of the requests that wait.
func (n *nameNode) KeptCauses(keep func(sim.Cause)) {
	if t := n.term; t != nil {
		for _, r := range t.requests {
			keep(r.Cause())
		}
		for _, e := range t.log.queue {
			keep(e.cause)
		}
	}
}

// apply makes an edit, which must be durable. After the recovery of the log the namespace changes
// only here, so no client reads an edit that a failover could undo.
func (t *term) apply(e edit) {
	t.committed(e)
	if f := t.names.apply(e); f != nil {
		for index := range min(t.names.sealed(f)+1, t.schemeOf(f.key).blocks) {
			t.review(t.id(f.number, index))
		}
	}
}

func (t *term) serve(from nodes.Request) {
	b, ok := from.Message.(blockRequest)
	if !ok {
		b.request = from.Message.(request)
	}
	r := b.request
	reply := func(answer response) { from.Reply(t.env, answer) }
	e := edit{operation: r.operation, key: r.key, value: r.value}
	switch {
	case !t.ready:
		t.requests = append(t.requests, from)
	case r.step == locating:
		reply(t.locate(r, b.count))
	case t.starting:
		reply(response{refusal: inSafeMode})
	case r.step == placing:
		reply(response{targets: t.pipeline(r, &scheme{data: 1, pieces: 1, copies: int(b.count)}, b.size)})
	case r.step != creating && t.names.done[r.operation]:
		reply(response{finished: true})
	case r.step == removing:
		e.change = fileDeleted
		t.log.append(e, func(e edit) {
			t.apply(e)
			t.acknowledged(e)
			reply(response{})
		})
	case r.step == creating:
		e.change = fileCreated
		t.log.append(e, func(e edit) {
			t.apply(e)
			r.number = uint64(t.options.Files) + e.txid
			reply(t.place(r))
		})
	case r.step == replacing || t.names.open[r.number] == nil:
		reply(t.place(r))
	default:
		t.await(from, r)
	}
}

// place renews the lease of a file, and chooses DataNodes for a block of it.
func (t *term) place(r request) response {
	f := t.names.open[r.number]
	if f == nil {
		return response{refusal: "lease expired"}
	}
	f.touched = t.env.Monotonic()
	s, size := t.schemeOf(r.key).at(r.index), t.replicaSize(block{id: t.id(r.number, r.index), key: r.key})
	targets := t.pipeline(r, s, size)
	for _, node := range targets {
		t.placer.nodes[node].free -= size
	}
	return response{number: r.number, targets: targets}
}

// pipeline chooses the DataNodes that a new block lacks, beginning with the writer's own.
func (t *term) pipeline(r request, s *scheme, size int64) []int {
	w := placementRequest{scheme: s, size: size, fresh: true, excluded: r.excluded, draws: t.env.Draw("placement")}
	chosen := slices.Clone(r.kept)
	if own := r.from.node; len(chosen) == 0 && own >= 0 && t.placer.fits(&w, nil, own, 1) {
		chosen = append(chosen, own)
	}
	chosen = t.placer.choose(&w, chosen, max(s.width(), s.writers)-len(chosen))
	if len(chosen) < s.writers {
		return nil
	}
	return chosen[len(r.kept):min(len(chosen), s.width())]
}

// seal is a request to seal a block, which waits until enough replicas are reported.
type seal struct {
	nodes.Request
	block
	alarm nodes.Alarm
}

func (t *term) await(from nodes.Request, r request) {
	s := seal{Request: from, block: block{t.id(r.number, r.index), r.key, r.stamp}}
	s.alarm = t.env.After(closeTimeout, func() { from.Reply(t.env, response{refusal: "block not reported"}) })
	if !t.trySeal(s) {
		t.seals = append(t.seals, s)
	}
}

// trySeal seals a block if it can, and tells whether the request has stopped waiting. A block is
// sealed only when DataNodes have reported enough replicas with its stamp. The writer's word does
// not count.
func (t *term) trySeal(s seal) bool {
	c := t.classify(s.block)
	if !c.scheme.stores(c.readable()) {
		return !s.alarm.IsSet()
	}
	if !s.alarm.Stop() {
		return true
	}
	r := s.Message.(request)
	defer t.env.SetCause(t.env.Cause())
	t.env.SetCause(s.Cause())
	t.log.append(edit{change: blockSealed, operation: r.operation, key: r.key, number: r.number, index: r.index, stamp: r.stamp}, func(e edit) {
		t.apply(e)
		t.sealed(s.id)
		if r.stamp > 0 {
			t.env.Tell(Recovered, 1)
		}
		if r.index++; t.names.done[r.operation] {
			t.acknowledged(e)
			s.Reply(t.env, response{finished: true})
		} else {
			s.Reply(t.env, t.place(r))
		}
	})
	return true
}

// locate returns where some blocks of a file are.
func (t *term) locate(r request, count int64) response {
	const prefetch = 10
	f := t.names.lookUp(r.key)
	if f == nil {
		return response{}
	}
	answer, s := response{exists: true, number: f.number, value: f.value}, t.schemeOf(r.key)
	draws := t.env.Draw("order of replicas")
	for index := r.index; index < min(r.index+cmp.Or(count, prefetch), s.blocks); index++ {
		b, _ := t.names.describe(t.id(f.number, index))
		c := t.classify(b)
		if !c.scheme.serves(c.readable()) && t.starting {
			return response{refusal: inSafeMode}
		}
		answer.blocks = append(answer.blocks, located{b, t.rank(slices.Concat(c.live, c.leaving), c.scheme, r.from, &draws)})
	}
	return answer
}

// rank sorts replicas for a reader: stale and leaving ones last, data before parity, and those
// on its machine and in its rack first. Equals are shuffled.
func (t *term) rank(replicas []holding, s *scheme, reader whereabouts, draws *sim.Stream) (locations []location) {
	for i, h := range replicas {
		locations = append(locations, location{h.node, h.piece})
		j := draws.Below(uint64(i + 1))
		locations[i], locations[j] = locations[j], locations[i]
	}
	last := func(l location) bool { return t.peers[l.node].leaving || t.stale(l.node) }
	slices.SortStableFunc(locations, func(a, b location) int {
		return cmp.Or(compareBools(last(a), last(b)), compareBools(int(a.piece) >= s.data, int(b.piece) >= s.data),
			compareBools(a.node != reader.node, b.node != reader.node), compareBools(t.stores[a.node].rack != reader.rack, t.stores[b.node].rack != reader.rack))
	})
	return locations
}
