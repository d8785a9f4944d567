package mapreduce

import (
	"slices"

	"nines/nodes"
	"nines/nodes/storage/hdfs"
)

// worker runs what the master orders. A new process knows nothing of the output of the old one.
type worker struct {
	*Cluster
	env       *nodes.Env
	files     *hdfs.Session
	state     heartbeat // without its attempts
	runs      []*run
	localJobs []*localJob // in the order of their jobs
	queued    bool        // a report is about to be sent
}

// localJob is what a worker keeps for a job.
type localJob struct {
	job       jobID
	installed bool
	waiting   []*run                   // for the program
	outputs   map[attemptID][][]record // of its maps, by reduce
	board
	lost bitset // by place on the board
}

func (w *worker) Start(env *nodes.Env) {
	w.env, w.files = env, w.options.Dial(env)
	w.state.worker, _ = slices.BinarySearch(w.workers, env.ID())
	w.state.incarnation = w.world.Node(env.ID()).Starts()
	w.files.Moved = func(from, to nodes.ID, bytes int64, write bool) {
		if write {
			w.hauled(from, to, bytes, OutputBytes)
		} else {
			w.hauled(from, to, bytes, InputBytes)
		}
	}
	env.Every("heartbeat", w.options.Heartbeat, func() { env.Send(w.master, w.heartbeat()) })
	if w.state.incarnation > 1 {
		w.report()
	}
}

// Crashed tells the observer that the attempts have ended.
func (w *worker) Crashed() {
	for _, r := range w.runs {
		w.ended(r.id, r.stage < succeeded)
	}
}

func (w *worker) heartbeat() heartbeat {
	w.state.serial++
	h := w.state
	h.sick, h.attempts = w.env.Disks()[0].Dead(), make([]status, len(w.runs))
	for i, r := range w.runs {
		h.attempts[i] = r.status()
	}
	return h
}

// report tells the master at once, of all that ends at this instant.
func (w *worker) report() {
	if !w.queued {
		w.queued = true
		w.env.After(0, func() {
			w.queued = false
			w.env.Send(w.master, report{heartbeat: w.heartbeat()})
		})
	}
}

func (w *worker) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	switch m := m.(type) {
	case orders:
		if m.incarnation == w.state.incarnation && m.after(w.state.obeyed) {
			w.obey(m)
		}
	case fetch:
		env.Reply(w.deliver(m))
	}
}

// obey compares the orders with what is running. Both are in the order of their numbers. The caller
// must have checked that the orders are for this incarnation, and newer than the last. Older ones
// would start an attempt again that has been stopped.
func (w *worker) obey(o orders) {
	w.state.obeyed = o.version
	old := w.runs
	w.runs = make([]*run, 0, len(o.attempts))
	for _, a := range o.attempts {
		for ; len(old) > 0 && old[0].id < a.id; old = old[1:] {
			old[0].stop()
		}
		if len(old) > 0 && old[0].id == a.id {
			w.runs, old = append(w.runs, old[0]), old[1:]
		} else {
			w.runs = append(w.runs, w.begin(a))
		}
		w.runs[len(w.runs)-1].hear(a.board)
	}
	for _, r := range old {
		r.stop()
	}
	for len(w.localJobs) > 0 && w.localJobs[0].job < o.oldest {
		w.localJobs[0], w.localJobs = nil, w.localJobs[1:]
	}
}

func (w *worker) find(job jobID) (int, bool) {
	return slices.BinarySearchFunc(w.localJobs, job, func(s *localJob, job jobID) int { return int(s.job - job) })
}

// begin starts an attempt as soon as the program is there.
func (w *worker) begin(a assignment) *run {
	i, known := w.find(a.job)
	if !known {
		w.localJobs = slices.Insert(w.localJobs, i, &localJob{job: a.job, installed: w.options.ProgramSize == 0, outputs: make(map[attemptID][][]record)})
	}
	r := &run{worker: w, assignment: a, local: w.localJobs[i], stage: computing}
	w.Attempts[a.id].began = true
	if a.phase == reducing {
		r.stage = shuffling
	}
	if r.local.installed {
		r.start()
		return r
	}
	r.local.waiting = append(r.local.waiting, r)
	if len(r.local.waiting) == 1 {
		w.install(r.local, a.seed)
	}
	return r
}

// install fetches the program from another worker, or else from the master.
func (w *worker) install(s *localJob, from nodes.ID) {
	route := []nodes.Stop{{Node: from}, {Node: w.env.ID()}}
	w.env.Stream(nodes.Stream{Route: route, Bytes: w.options.ProgramSize}, func(b *nodes.Breach) {
		if b != nil && from != w.master {
			w.install(s, w.master)
			return
		}
		waiting := s.waiting
		if s.waiting, s.installed = nil, b == nil; s.installed {
			w.hauled(from, w.env.ID(), w.options.ProgramSize, ProgramBytes)
		}
		for _, r := range waiting {
			if s.installed {
				r.start()
			} else {
				r.fail("the program could not be fetched")
			}
		}
	})
}

func (w *worker) deliver(f fetch) delivery {
	i, known := w.find(f.job)
	d := delivery{found: known}
	for _, id := range f.outputs {
		if !d.found {
			break
		}
		var parts [][]record
		if parts, d.found = w.localJobs[i].outputs[id]; parts != nil {
			d.records = append(d.records, parts[f.reduce])
		}
	}
	return d
}

// bitset is a set of small numbers.
type bitset []uint64

func (b bitset) has(i int32) bool { return int(i>>6) < len(b) && b[i>>6]&(1<<(i&63)) != 0 }

func (b *bitset) add(i int32) {
	for int(i>>6) >= len(*b) {
		*b = append(*b, 0)
	}
	(*b)[i>>6] |= 1 << (i & 63)
}
