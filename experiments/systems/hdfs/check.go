package hdfs

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/experiments/systems/coordinator"
	"nines/experiments/systems/internal/shared"
	"nines/network"
	"nines/nodes/ask"
	protocol "nines/nodes/storage/hdfs"
	"nines/sim/dist"
	"nines/sim/words"
)

// What fits into a run.
const (
	blocksMax     = 200_000_000
	fileBlocksMax = 100_000
	textBlocksMax = 10_000
	sizeMax       = 1 << 45   // of a file or a block
	imageMax      = 1 << 30   // bytes of memory
	realUsual     = 30_000    // replicas that have real bytes by default
	realMax       = 1_000_000 // and at most
	wholeMax      = 64 << 10  // the largest replica that has all its bytes
	wholeTotalMax = 64 << 20
	sample        = 512 // real bytes of a larger one
)

// settings returns the options of the protocol, as far as the parameters alone tell.
func (o *options) settings() protocol.Options {
	s := o.Options
	if s.Text != "" {
		s.Files, s.FileSize = 1, int64(len(s.Text))
	}
	if e := o.erasure; e != nil {
		s.Erasure = protocol.Erasure{Data: e.data, Local: e.local, Parity: e.parity, Write: cmp.Or(e.write, e.data), Read: e.read, PerMillion: shared.Millionths(e.share)}
	}
	s.SafeMode = protocol.SafeMode{PerMillion: shared.Millionths(o.safeMode.threshold), Extension: o.safeMode.extension, Longest: o.safeMode.longest}
	s.Failover.HealthInterval, s.Failover.HealthTimeout, s.Failover.NoEpochs = o.health.interval, o.health.timeout, !o.epochs
	s.FileSize, s.BlockSize = min(max(1, s.FileSize), sizeMax), min(max(1, s.BlockSize), sizeMax) // Check refuses others
	blocks, _, _, _ := s.Size()
	if s.Startup = time.Duration(blocks) * 5 * time.Microsecond; o.startup != nil {
		s.Startup = *o.startup
	}
	return s
}

// real tells whether replicas have real bytes.
func (o *options) real() bool {
	settings := o.settings()
	_, replicas, _, _ := settings.Size()
	isSmall := o.fidelity == automatic && replicas <= realUsual
	return o.fidelity == realBytes || o.Text != "" || isSmall
}

// carried returns how many real bytes a replica has at most.
func (o *options) carried(s *experiments.Scenario, name string) int64 {
	size := min(o.settings().FileSize, o.BlockSize)
	switch {
	case !o.real():
		return 0
	case o.Text == "" && (size > wholeMax || o.stored(s, name) > wholeTotalMax):
		return sample
	}
	return size
}

// stored estimates the bytes of all copies at the end of a run.
func (o *options) stored(s *experiments.Scenario, name string) float64 {
	settings := o.settings()
	files := float64(settings.Files)
	for _, l := range loadsOf(s, name) {
		share := shared.Beyond(l, settings.Files)
		if share > 0 && l.Closed != nil {
			return math.Inf(1)
		}
		files += float64(share * l.Expected())
	}
	return float64(files*float64(settings.FileSize)) * float64(o.Copies)
}

// Weigh refuses loads that would store a text too often.
func (o *options) Weigh(s *experiments.Scenario, p *experiments.Placed) (string, error) {
	writes := slices.ContainsFunc(loadsOf(s, p.Name), func(l *experiments.Load) bool { return asks(l, ask.Write) })
	if o.Text != "" && writes && o.stored(s, p.Name) > imageMax {
		return "text", errors.New("each write stores the whole text again, so the workloads would write too many files to simulate: give them fewer keys")
	}
	return "", nil
}

// loadsOf returns the loads whose keys reach a file system.
func loadsOf(s *experiments.Scenario, name string) (loads []*experiments.Load) {
	for i := range s.Loads {
		if s.Store(s.Loads[i].Calls) == name {
			loads = append(loads, &s.Loads[i])
		}
	}
	return loads
}

func count(sites []experiments.Site) int64 {
	return (&experiments.Placement{Replicas: sites}).Machines()
}

// Check returns what is wrong with the parameters together. It also places the machines for
// which the scenario names no site.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	wanted := int64(1)
	if o.paired() {
		wanted = 2
		if o.journalNodes == nil {
			o.journalNodes = param.Spread(3, s.Sites, s.Zones)
		}
	}
	if o.nameNodes == nil {
		o.nameNodes = param.Spread(wanted, s.Sites, s.Zones)
	}
	switch journals := count(o.journalNodes); {
	case o.paired() && coordinator.Check(s, o.coordinator) != nil:
		return "coordinator", coordinator.Check(s, o.coordinator)
	case count(o.nameNodes) != wanted:
		return "namenodes", fmt.Errorf("%s: there must be one, or two if `coordinator` is set", words.Count(count(o.nameNodes), "NameNode"))
	case !o.paired() && o.journalNodes != nil:
		return "journalnodes", errors.New("JournalNodes are used only with two NameNodes: set `coordinator`")
	case o.paired() && (journals < 1 || journals > 99):
		return "journalnodes", fmt.Errorf("%d JournalNodes: there may be 1 to 99", journals)
	case o.transfer < 1:
		return "transfer", errors.New("the disk speed must be above 0 B/s")
	}
	if key, err := o.checkCodes(); err != nil {
		return key, err
	}
	return o.checkSizes()
}

func (o *options) checkCodes() (string, error) {
	machines, e := o.Machines(), o.settings().Erasure
	switch copied := e.PerMillion < 1e6; {
	case copied && o.Copies > machines:
		return "copies", fmt.Errorf("%d replicas of a block need %[1]d DataNodes, but there %s: lower `copies`, or add machines", o.Copies, there(machines))
	case copied && o.Minimum > o.Copies:
		return "minimum", fmt.Errorf("a write cannot require %d of %d %s", o.Minimum, o.Copies, words.Agree(o.Copies, "replica", "replicas"))
	case o.erasure == nil:
		return "", nil
	}
	fragments, sum := e.Data+e.Local+e.Parity, fmt.Sprintf("%d + %d", e.Data, e.Local+e.Parity)
	switch {
	case e.Local > e.Data:
		return "erasure.local", fmt.Errorf("%d local groups need at least %[1]d data fragments, but there %s", e.Local, there(e.Data))
	case fragments > 255:
		return "erasure", fmt.Errorf("%d fragments per block are too many: at most 255", fragments)
	case fragments > machines:
		return "erasure", fmt.Errorf("%s fragments of a block need %d DataNodes, but there %s", sum, fragments, there(machines))
	case e.Write < e.Data || e.Write > fragments:
		return "erasure.write", fmt.Errorf("a write must require from %d to %d fragments, not %d", e.Data, fragments, e.Write)
	case e.Read != 0 && (e.Read < e.Data || e.Read > fragments):
		return "erasure.read", fmt.Errorf("a read must require from %d to %d fragments, not %d", e.Data, fragments, e.Read)
	}
	return "", nil
}

func there(machines int64) string {
	return words.Agree(machines, "is only ", "are only ") + fmt.Sprint(machines)
}

func (o *options) checkSizes() (string, error) {
	switch {
	case o.Text != "" && o.fidelity == counters:
		return "fidelity", errors.New("`text` needs real data: set fidelity: bytes")
	case o.Text != "" && int64(len(o.Text)) > textBlocksMax*min(o.BlockSize, sizeMax):
		return "block", fmt.Errorf("the text would have more than %s blocks: choose larger ones", words.Grouped(textBlocksMax))
	case o.FileSize < 1 || o.FileSize > sizeMax:
		return "size", errors.New("the file size must be from 1 B to 32 TiB")
	case o.BlockSize < 1 || o.BlockSize > sizeMax:
		return "block", errors.New("the block size must be from 1 B to 32 TiB")
	case o.Text == "" && o.FileSize/o.BlockSize > fileBlocksMax:
		return "size", fmt.Errorf("a file of %s blocks is too large: at most %s", words.Grouped(o.FileSize/o.BlockSize), words.Grouped(fileBlocksMax))
	}
	settings := o.settings()
	_, replicas, stored, memory := settings.Size()
	switch room := float64(o.Capacity) * float64(o.disks*o.Machines()); {
	case !o.computes() && (memory > imageMax || stored/float64(o.Machines()) > 1<<58):
		return "files", fmt.Errorf("%s replicas are too many to simulate: at most about %s", words.Grouped(replicas), words.Grouped(imageMax/2))
	case o.fidelity == realBytes && replicas > realMax:
		return "fidelity", fmt.Errorf("%s replicas are too many to simulate with real data: at most %s", words.Grouped(replicas), words.Grouped(realMax))
	case o.Capacity > 0 && (stored > room || o.Capacity < min(settings.FileSize, o.BlockSize)):
		return "capacity", fmt.Errorf("the files need %.4g GB with all replicas, and a block must fit on one disk, but %s have %.4g GB", stored/1e9, words.Count(o.disks*o.Machines(), "disk"), room/1e9)
	case o.Capacity > 1<<53:
		return "capacity", errors.New("the disk capacity must be at most 8 PiB")
	}
	return "", nil
}

// Advice warns of loads and faults that will not do what their author expects.
func (o *options) Advice(s *experiments.Scenario) string {
	name := s.NameOf(o)
	all := o.shortStripes()
	if o.computes() {
		return strings.Join(all, "")
	}
	for _, l := range loadsOf(s, name) {
		reads, writes := asks(l, ask.Read), asks(l, ask.Write)
		if share := shared.Beyond(l, o.settings().Files); reads && share > 0.01 && o.Files > 0 {
			all = append(all, fmt.Sprintf("about %.0f%% of the keys of workload %q have no file at "+
				"the start, so reading them transfers no data. Raise `files`, or use fewer keys.", 100*share, l.Name))
		}
		if needed := o.duration(s, cmp.Or(l.Site, experiments.Internet), writes); l.Calls == name && needed > l.Deadline {
			all = append(all, fmt.Sprintf("an operation of workload %q may take %v even in an idle cluster, but its deadline is %v.", l.Name, needed.Round(time.Millisecond), l.Deadline))
		}
	}
	for _, f := range s.Faults {
		switch worn := f.Kind.Traits.Disk == faultkind.DiskWorn; {
		case !o.real() && (worn || f.Kind.Traits.Corrupts()):
			all = append(all, fmt.Sprintf("fault %q has no effect on DataNodes that store no real data. Set fidelity: bytes.", f.Name))
		case worn && o.carried(s, name) < min(o.settings().FileSize, o.BlockSize):
			all = append(all, fmt.Sprintf("fault %q sees less data than you may expect: for a "+
				"replica of this size, a DataNode writes only %d bytes to its simulated disk.", f.Name, sample))
		case f.Kind.Traits.Process == faultkind.Slowed && onlyDataNodes(s, name, f.Target):
			all = append(all, fmt.Sprintf("fault %q slows CPUs, but a DataNode's transfers use no CPU. Use slow-disk, or `degrade` with `bandwidth`.", f.Name))
		}
	}
	return strings.Join(all[:min(3, len(all))], " Also, ")
}

// shortStripes warns if no block has all the fragments of the code, so that a study of that code
// would measure another.
func (o *options) shortStripes() []string {
	if o.erasure == nil || o.erasure.share == 0 {
		return nil
	}
	coded := o.settings()
	coded.Erasure.PerMillion = 1e6
	e := coded.Erasure
	stored, fragments := protocol.NewPlanner(coded, nil).Width, e.Data+e.Local+e.Parity
	if stored == fragments {
		return nil
	}
	return []string{fmt.Sprintf("a file is smaller than one stripe, so as in HDFS it has only %d of the code's %d fragments. "+
		"For full stripes, use files of at least %d MiB.", stored, fragments, e.Data)}
}

// onlyDataNodes tells whether a target names DataNodes of a file system, and nobody else.
func onlyDataNodes(s *experiments.Scenario, name string, target experiments.Target) bool {
	if len(target.Groups) == 0 {
		return false
	}
	meant, all := s.Machines(target.Groups[0]), s.Machines(experiments.Selector{Name: name + "." + dataNode})
	return len(meant) > 0 && !slices.ContainsFunc(meant, func(m string) bool { return !slices.Contains(all, m) })
}

// asks tells whether a load may ask for a verb.
func asks(l *experiments.Load, v *ask.Verb) bool {
	for _, step := range l.Script {
		if step.Verb == v {
			return true
		}
	}
	for _, share := range l.Asks {
		if share.Verb == v {
			return true
		}
	}
	return l.Script == nil && l.Asks == nil && (v == ask.Read && l.Reads > 0 || v == ask.Write && l.Reads < 1)
}

// duration estimates how long an operation takes if it meets the longest distances.
func (o *options) duration(s *experiments.Scenario, site string, writes bool) time.Duration {
	all := slices.Concat(o.Replicas, o.nameNodes, o.journalNodes)
	near, far := s.LongestTrip([]experiments.Site{{Name: site, Machines: 2}}, all), s.LongestTrip(all, all)
	settings := o.settings()
	settings.Files = 1
	blocks, _, _, _ := settings.Size()
	trips, hops := near, time.Duration(o.Copies-1)
	if writes {
		trips = 3*near + (2*hops+2)*far
	}
	c := s.Topology.Capacity
	speed := min(o.transfer, cmp.Or(c.Card, network.CardDefault), cmp.Or(c.Uplink, math.MaxInt64))
	if settings.Erasure.PerMillion == 1e6 {
		speed *= settings.Erasure.Data
	}
	return near + far + time.Duration(blocks)*trips + time.Duration(dist.Saturate(float64(settings.FileSize)/float64(speed)*1e9))
}
