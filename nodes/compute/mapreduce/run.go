package mapreduce

import (
	"bytes"
	"time"

	"nines/nodes"
	"nines/nodes/storage/hdfs"
	"nines/sim"
	"nines/sim/dist"
)

// run is an attempt on its worker. It reads, computes and writes at the same time, so the slowest
// of these steps says how far it is.
type run struct {
	*worker
	assignment
	local   *localJob
	stage   stage
	stopped bool
	steps   []step
	open    int      // steps that are not done
	shuffle *shuffle // of a reduce that has the program

	parts [][]record // the output of a real map
	bytes int64
	text  string
}

// step is one thing that an attempt does.
type step struct {
	progress func() int64
	stop     func() // nil: it looks at run.stopped
}

func (r *run) status() status {
	s := status{id: r.id, stage: r.stage, news: r.local.news(), bytes: r.bytes}
	if r.stage >= succeeded {
		s.progress, s.text = whole, r.text
		return s
	}
	for i, step := range r.steps {
		if p := step.progress(); i == 0 || p < s.progress {
			s.progress = p
		}
	}
	if r.shuffle != nil { // as in Hadoop, the shuffle is a third of a reduce
		s.progress = (progress(r.maps-r.shuffle.missing, r.maps) + 2*s.progress) / 3
	}
	return s
}

func (r *run) start() {
	switch {
	case r.stopped:
	case r.phase == reducing:
		r.shuffle = newShuffle(r)
		r.shuffle.proceed()
	default:
		r.runMap()
	}
}

func (r *run) stop() {
	r.stopped = true
	r.ended(r.id, r.stage != succeeded)
	for _, s := range r.steps {
		if s.stop != nil {
			s.stop()
		}
	}
	if r.shuffle != nil {
		r.shuffle.stop()
	}
}

func (r *run) fail(reason string) {
	if !r.stopped {
		r.stage, r.text = failed, reason
		r.stop()
		r.report()
	}
}

// add notes a step that has begun. It calls join when it is done.
func (r *run) add(progress func() int64, stop func()) {
	r.steps, r.open = append(r.steps, step{progress, stop}), r.open+1
}

func (r *run) join() {
	if r.open--; r.open > 0 || r.stopped {
		return
	}
	if r.phase == mapping && r.options.Reduces > 0 {
		r.local.outputs[r.id] = r.parts
	}
	r.stage = succeeded
	r.stop()
	r.report()
}

// joinUnless ends a step, or the attempt if there is a reason.
func (r *run) joinUnless(what, reason string) {
	if reason != "" {
		r.fail(what + ": " + reason)
	} else {
		r.join()
	}
}

const (
	unreadable = "its input cannot be read"
	noDisk     = "the disk of its worker does not work"
)

func (r *run) runMap() {
	var read *hdfs.Access
	var before int64 // bytes of the block before the rest
	var readFrom func(block int64, split []byte)
	readFrom = func(block int64, split []byte) {
		read = r.files.Read(r.file, block, 0, func(data []byte, reason string) {
			switch split = append(split, data...); {
			case reason == "" && block == r.maps-1 && r.maps < r.blocks:
				before = read.Moved()
				readFrom(block+1, split)
			case reason == "" && r.options.Program != nil:
				r.readLines(split)
			default:
				r.joinUnless(unreadable, reason)
			}
		})
	}
	readFrom(r.task, nil)
	r.add(func() int64 { return progress(before+read.Moved(), r.length) }, func() { read.Stop() })
	r.compute(r.length, r.options.MapTime)
	switch {
	case r.options.Reduces == 0:
		r.write(scaled(r.length, r.options.Output))
	case r.options.Program == nil:
		r.bytes = scaled(r.length, r.options.Shuffle)
		r.useDisk(r.bytes)
	}
}

// readLines finds the split of a block as Hadoop does. Each map but the first leaves what stands up
// to its first line end to the map before, which reads on until there.
func (r *run) readLines(block []byte) {
	if r.task > 0 {
		var found bool
		if _, block, found = bytes.Cut(block, []byte("\n")); !found {
			r.mapLines(nil)
			return
		}
	}
	r.readOn(block, r.task+1)
}

func (r *run) readOn(lines []byte, next int64) {
	const lineLength = 100 // bytes whose time it takes
	if next == r.blocks || r.task == r.maps-1 {
		r.mapLines(lines)
		return
	}
	read := r.files.Read(r.file, next, lineLength, func(data []byte, reason string) {
		switch end := bytes.IndexByte(data, '\n'); {
		case reason != "":
			r.joinUnless(unreadable, reason)
		case end < 0:
			r.readOn(append(lines, data...), next+1)
		default:
			r.mapLines(append(lines, data[:end+1]...))
		}
	})
	r.steps = append(r.steps, step{func() int64 { return whole }, read.Stop})
}

func (r *run) mapLines(lines []byte) {
	// The draws belong to the task, so that each attempt has the same output.
	draws := r.deals.At(sim.Cause(r.operation), uint64(r.task))
	r.parts = r.options.Program.partition(string(lines), r.options.Reduces, r.bounds, draws)
	for _, records := range r.parts {
		r.bytes += size(records)
	}
	r.useDisk(r.bytes)
	r.join()
}

// runReduce goes on after the shuffle, with so many bytes.
func (r *run) runReduce(records []record, bytes int64) {
	r.stage, r.Attempts[r.id].Shuffled = computing, r.engine.Now()
	r.open++ // so that it ends only once all steps have begun
	output := r.share(scaled(r.input, r.options.Output))
	if p := r.options.Program; p != nil {
		r.text = p.reduce(records)
		output = int64(len(r.text))
	}
	if bytes > reduceMemory {
		r.useDisk(bytes)
	}
	r.compute(bytes, r.options.ReduceTime)
	r.write(output)
	r.join()
}

// share returns what falls to this reduce of some bytes that are only counted.
func (r *run) share(bytes int64) int64 {
	extra, reduces := scaled(bytes, r.options.Skew), r.options.Reduces
	even := (bytes - extra + reduces - 1 - r.task) / reduces
	if r.task == 0 {
		return even + extra
	}
	return even
}

// compute keeps a core busy. Work goes on at the speed with which it began, so it is cut into
// slices that are short in real time, even on a machine that is very slow.
func (r *run) compute(bytes int64, extra dist.Distribution) {
	draws := r.times.At(sim.Cause(r.operation), uint64(r.task)<<17|uint64(r.try)<<1|uint64(r.phase))
	total := min(dist.Delay(extra, &draws), 1<<60) + time.Duration(min(dist.Saturate(float64(bytes)/float64(r.options.Speed)*1e9), 1<<60))
	var done, slice time.Duration
	var began sim.Time
	var slowness float64
	within := func(d time.Duration) time.Duration { return time.Duration(dist.Saturate(float64(d) / slowness)) }
	var begin, end func()
	begin = func() {
		began, slowness = r.env.Monotonic(), r.world.Node(r.env.ID()).Slowness()
		slice = min(total-done, max(1, within(max(time.Second, total/20))))
		r.env.Work(slice, end)
	}
	end = func() {
		if done += slice; done == total {
			r.join()
		} else if !r.stopped {
			begin()
		}
	}
	r.add(func() int64 { return progress(done+min(slice, within(r.env.Monotonic().Sub(began))), total) }, nil)
	begin()
}

// useDisk reads or writes on the disk of the worker.
func (r *run) useDisk(bytes int64) {
	if bytes == 0 {
		return
	}
	flow := r.env.Stream(nodes.Stream{Route: []nodes.Stop{{Node: r.env.ID(), Disk: 1}}, Bytes: bytes, Patience: r.options.Timeout}, func(b *nodes.Breach) {
		if b != nil {
			r.fail(noDisk)
		} else {
			r.join()
		}
	})
	r.add(func() int64 { return progress(flow.Moved(), bytes) }, flow.Stop)
}

// write sends the output to the file system. It counts only once the master accepts the attempt.
func (r *run) write(bytes int64) {
	if bytes > 0 {
		write := r.files.Write(bytes, r.options.Copies, func(reason string) { r.joinUnless("its output cannot be written", reason) })
		r.add(func() int64 { return progress(write.Moved(), bytes) }, write.Stop)
	}
}
