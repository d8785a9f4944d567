package mapreduce

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/hdfs"
	"nines/experiments/systems/internal/shared"
	protocol "nines/nodes/compute/mapreduce"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// What fits into a run.
const (
	realPairsMax = 1_000_000 // of a map and a reduce, in a job that really computes
	pairsMax     = 2e9       // in one that is counted
	slotsAllMax  = 1_000_000
	bytesMax     = 1 << 50 // that one job moves
)

// settings returns the options of the protocol.
func (o *options) settings() protocol.Options {
	const usualDelay = 40
	s := o.Options
	s.Shuffle, s.Output, s.Skew, s.SlowStart = shared.Millionths(o.shuffle), shared.Millionths(o.output), shared.Millionths(o.skew), shared.Millionths(o.slowStart)
	s.ReduceSlots, s.Copies, s.Backups = cmp.Or(s.ReduceSlots, s.Slots), cmp.Or(s.Copies, o.input.Copies), protocol.Backups(o.backups)
	if s.Delay = min(usualDelay, o.Machines()); o.delay != nil {
		s.Delay = *o.delay
	}
	if s.Text = o.input.Text; s.Text != "" {
		s.Program = map[string]func() *protocol.Program{"word-count": protocol.WordCount, "sort": protocol.Sort, "deal": protocol.Deal}[o.job]()
	}
	return s
}

// maps returns how many a job has at most.
func (o *options) maps() int64 {
	one := o.input
	if one.Files = 1; one.FileSize == 0 { // Check has not found them
		return 1
	}
	if one.Erasure.PerMillion < 1e6 {
		one.Erasure.PerMillion = 0
	}
	blocks, _, _, _ := one.Size()
	return blocks
}

// Fanout returns about how many streams a job has.
func (o *options) Fanout() int64 {
	fetches := o.maps()
	if o.input.Text == "" {
		fetches = min(fetches, o.Pools())
	}
	written := dist.Saturate(float64(o.output*float64(o.maps()))) + o.Reduces
	return 2*o.maps() + o.Reduces*fetches + written*min(cmp.Or(o.Copies, o.input.Copies), 3)
}

// Memory returns the bytes of the books, with the room that their lists need to grow.
func (o *options) Memory() int64 { return dist.Saturate(o.entries) * 100 }

// Check returns what is wrong with the parameters together. It also places the master.
func (o *options) Check(s *experiments.Scenario) (key string, err error) {
	if o.master == nil {
		o.master = param.Spread(1, s.Sites, s.Zones)
	}
	if o.reads == "" {
		return "reads", errors.New("a mapreduce system needs the key `reads`, with the name of a system of kind hdfs")
	}
	if o.input, err = hdfs.Settings(s, o.reads); err != nil {
		return "reads", err
	}
	real, pairs := o.input.Text != "", float64(o.maps()*o.Reduces)
	switch {
	case o.Speed < 1:
		return "speed", errors.New("the processing speed must be above 0 B/s")
	case o.transfer < 1:
		return "transfer", errors.New("the disk speed must be above 0 B/s")
	case o.ProgramSize > 1<<40:
		return "program", errors.New("the program size must be at most 1 TiB")
	case o.Expiry < 2*o.Heartbeat:
		return "expiry", fmt.Errorf("workers would be declared lost between two heartbeats: `expiry` must be at least %s", sim.FormatDuration(2*o.Heartbeat))
	case real && o.Reduces == 0:
		return "reduces", fmt.Errorf("the job %s needs a reduce task", o.job)
	case real && pairs > realPairsMax || pairs > pairsMax:
		return "reduces", fmt.Errorf("%s times %s are too many to simulate: choose fewer reduces, or larger blocks", words.Count(o.maps(), "map"), words.Count(o.Reduces, "reduce"))
	case o.Machines()*max(o.Slots, o.ReduceSlots) > slotsAllMax:
		return "slots", fmt.Errorf("all workers together may have at most %s slots", words.Grouped(slotsAllMax))
	case float64(float64(o.input.FileSize)*max(o.shuffle, o.output)) > bytesMax:
		return "output", errors.New("a job may shuffle and write at most 1 PiB")
	}
	return "", nil
}

// Weigh refuses loads with more streams than a run can keep the books of.
func (o *options) Weigh(s *experiments.Scenario, p *experiments.Placed) (string, error) {
	jobs := max(1, s.Expected(p.Name))
	switch o.entries = jobs * float64(o.Fanout()); {
	case o.entries > protocol.EntriesMax:
		return "reads", fmt.Errorf("about %s with %s data transfers each are too many to simulate: a run is limited to %s transfers", words.Count(dist.Saturate(jobs), "job"), words.Grouped(o.Fanout()), words.Grouped(protocol.EntriesMax))
	case o.input.Files == 0 && !s.Called(p.Name):
		return "reads", fmt.Errorf("the job has no input, because %q has no files at the start", o.reads)
	}
	return "", nil
}

// Advice warns of loads and runs that leave a job too little time or room.
func (o *options) Advice(s *experiments.Scenario) string {
	name := s.NameOf(o)
	var all []string
	least, task := o.durations(s)
	if !s.Called(name) && least > s.Window.End().Sub(sim.Start) {
		all = append(all, fmt.Sprintf("its job of %s needs about %v or more, but the run ends at %v. Raise measure.to, or choose larger blocks.", words.Count(o.maps(), "map"), round(least), s.Window.End()))
	}
	if !s.Called(name) && s.Window.From > sim.Start {
		all = append(all, "its job starts before the measurement window, so it is not measured. Omit measure.from, or submit jobs with a workload.")
	}
	if holders := s.System(o.reads).Options.Places().Machines(); o.Copies > holders {
		all = append(all, fmt.Sprintf("the output gets only %d of its %d replicas, because %q has no more DataNodes.", holders, o.Copies, o.reads))
	}
	for i := range s.Loads {
		l := &s.Loads[i]
		if l.Calls != name {
			continue
		}
		trip := s.LongestTrip([]experiments.Site{{Name: cmp.Or(l.Site, experiments.Internet), Machines: 2}}, o.master)
		if least+trip > l.Deadline {
			all = append(all, fmt.Sprintf("a job of workload %q may take %v even in an idle cluster, but it is stopped at its deadline of %v.", l.Name, round(least+trip), l.Deadline))
		}
		if share := shared.Beyond(l, o.input.Files); share > 0.01 {
			all = append(all, fmt.Sprintf("about %.0f%% of the keys of workload %q have no file in %q at the start, so their jobs fail.", 100*share, l.Name, o.reads))
		}
	}
	all = all[:min(2, len(all))]
	busy := float64(s.Expected(name)/s.Window.To.Sub(sim.Start).Seconds()) * float64(task.Seconds()*float64(o.maps())) / float64(o.Machines())
	if open := slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return l.Calls == name && l.Open != nil }); open && busy > 0.7*float64(o.Slots) {
		all = append(all, fmt.Sprintf("its jobs may keep %.3g slots of each worker busy, so that they queue. Set slots: %d, or add workers.", busy, min(slotsMax, dist.Saturate(2*busy)+2)))
	}
	return strings.Join(append(all, o.joinedWords(s)...), " Also, ")
}

// joinedWords warns of the first blank that parts no words.
func (o *options) joinedWords(s *experiments.Scenario) []string {
	text := o.input.Text
	at := strings.IndexFunc(text, func(r rune) bool {
		return r > unicode.MaxASCII && unicode.IsSpace(r) || strings.ContainsRune("\v\u200b", r)
	})
	if at < 0 || o.job != "word-count" {
		return nil
	}
	blank, _ := utf8.DecodeRuneInString(text[at:])
	name := "its text"
	if n := s.Resolved.Get("systems").Get(o.reads).Get("text"); n != nil {
		name = n.Text
	}
	return []string{fmt.Sprintf("line %d of %s contains the space character %U, which counts as "+
		"part of a word, as in Hadoop. Replace it with an ASCII space to split words there.",
		strings.Count(text[:at], "\n")+1, name, blank)}
}

// durations estimates how long a job and a map take in an idle cluster, over the longest distances.
func (o *options) durations(s *experiments.Scenario) (job, task time.Duration) {
	const trips = 6 // for orders, program, NameNode, DataNode, shuffle and output
	sites := slices.Concat(o.Replicas, o.master, s.System(o.reads).Options.Places().Replicas)
	far, settings := s.LongestTrip(sites, sites).Seconds(), o.settings()
	waves := func(tasks, slots int64) float64 { return math.Ceil(float64(tasks) / float64(slots*o.Machines())) }
	size, speed := float64(o.input.FileSize), float64(o.Speed)
	mean := func(d dist.Distribution) float64 { return min(d.Mean(), 1e18) / 1e9 }
	one := size/float64(o.maps())/speed + mean(o.MapTime) + float64(trips/2*far)
	all := float64(one*waves(o.maps(), o.Slots)) + far
	if o.Reduces > 0 {
		if settings.Program == nil {
			size *= o.shuffle
		}
		all += float64((size/float64(o.Reduces)/speed + mean(o.ReduceTime) + float64(trips/2*far)) * waves(o.Reduces, settings.ReduceSlots))
	}
	return time.Duration(dist.Saturate(min(all, 1e9) * 1e9)), time.Duration(dist.Saturate(min(one, 1e9) * 1e9))
}

func round(d time.Duration) time.Duration {
	if d > 10*time.Second {
		return d.Round(time.Second)
	}
	return d.Round(time.Millisecond)
}
