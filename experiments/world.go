package experiments

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/network"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads"
	"nines/workloads/history"
)

// World is one run of a scenario: the engine and all that was built on it.
type World struct {
	Scenario *Scenario
	Engine   *sim.Engine
	Network  *network.Network
	Cluster  *nodes.Cluster
	Systems  []Built
	Groups   []*workloads.Group // one for each of Scenario.Loads
	Episodes []*Episode         // faults that have begun, in order

	machines map[nodes.ID]*Machine // that a fault has hit
	drifts   map[nodes.ID]int64    // of clocks that are not right by themselves, in ppb
	numbers  map[string]int64      // of the last machine of a system at a site

	places map[nodes.ID]place    // of the machines of systems
	byRank map[place]nodes.ID    // those that have a role
	hosts  map[string][]nodes.ID // by the system that runs on them
	shared bool                  // some machine has a guest

	supervisions []*supervision
	sharedNodes  map[nodes.ID]bool // their hosts

	unrepaired int64               // episodes that are in force and will end
	undo       map[*Episode]func() // Strike.End of those in force

	balancers []nodes.ID // that stand in front of systems
	arbiters  []nodes.ID

	ways map[string]uint64   // by system, as Ways returns them
	uses map[string][]string // the same of Placed.Uses, which is slow

	unrolled unrolled
	settling *sim.Time // what Settled answers while it goes round a circle

	tolerationMax time.Duration // that outlooks await; 0: any

	outlooks map[outlookKey]Outlook // nil except during a call of Outlooks or Settled

	asked   []Asking                    // by machines, in the order in which they first asked
	open    map[*ask.Caller]*Occurrence // circuit breakers that are not closed
	bouts   map[bout]*Occurrence        // the latest of each event that comes in masses
	tallies map[eventOf][]tally         // of these events

	guards  []guardedCall // of loads and machines
	crowded []crowdedCall
	opened  sim.Time // a circuit breaker last opened

	wiring      wiring
	occurrences occurrences
	transitions int64
	traffic     map[Flow]Volume
	follower    Follower

	gathering *Gathering      // nil: operations are kept
	settleAt  uint64          // the number of events at which it counts next
	thinned   map[eventOf]int // how many of the tallies it has looked at
	facts     map[factOf]int64
	packs     bool // histories are kept on shelves
	shelves   map[*ask.Journal]*history.Shelf
}

// Built is a system of the world.
type Built struct {
	Name     string
	Instance Instance
}

// Internet is the site of clients that are at no site of the scenario: no
// partition names it. See sideWithOutside for when one cuts them off all the same.
const Internet = "internet"

// Build makes the world of one run, ready for Engine.Run: machines, loads and
// the schedule of the faults.
func (s *Scenario) Build(o sim.Options) *World { return s.newWorld().build(o) }

func (s *Scenario) newWorld() *World {
	return &World{
		Scenario: s.simulated(), machines: make(map[nodes.ID]*Machine), drifts: make(map[nodes.ID]int64), numbers: make(map[string]int64),
		ways: make(map[string]uint64), uses: make(map[string][]string), open: make(map[*ask.Caller]*Occurrence), bouts: make(map[bout]*Occurrence),
		places: make(map[nodes.ID]place), byRank: make(map[place]nodes.ID), hosts: make(map[string][]nodes.ID),
		tallies: make(map[eventOf][]tally), occurrences: occurrences{ongoing: make(map[ongoing]*Occurrence)},
		thinned: make(map[eventOf]int), shelves: make(map[*ask.Journal]*history.Shelf),
	}
}

func (w *World) build(o sim.Options) *World {
	s := w.Scenario
	w.Engine = sim.New(w.guard(o))
	w.Network = network.New(w.Engine, s.Topology, nil)
	w.Cluster = nodes.NewCluster(w.Engine, w.Network)
	w.Cluster.Listen(w.hear)
	w.Cluster.Watch(w.watch)
	w.countTraffic()
	w.meterTransfers()
	w.follower = w.newFollower()
	for i := range s.Systems {
		p := &s.Systems[i]
		w.Systems = append(w.Systems, Built{p.Name, p.Options.Build(w, p.Name)})
	}
	w.supervise()
	for i := range s.Loads {
		w.Groups = append(w.Groups, w.startLoad(uint64(i), &s.Loads[i]))
	}
	w.inject()
	return w
}

// AddMachines adds as many machines for a system to each site as places say.
func (w *World) AddMachines(system string, places []Site, spec nodes.Spec) (added []nodes.ID) {
	for _, place := range places {
		for range place.Machines {
			added = append(added, w.AddMachine(system, place.Name, spec))
		}
	}
	return added
}

// AddMachine adds a machine at a site for a system, with a clock as wrong as the
// scenario says. It completes spec's Name, Site and Clock: the machines of a
// system are numbered at each site, from 1.
func (w *World) AddMachine(system, site string, spec nodes.Spec) nodes.ID {
	w.numbers[system+"."+site]++
	m := place{system: system, zone: w.Scenario.zoneOf(site), site: site, machine: w.numbers[system+"."+site]}
	if spec.Host == nil {
		spec.Host = w.hostOf(m)
	}
	return w.add(m, spec)
}

func (w *World) add(m place, spec nodes.Spec) nodes.ID {
	spec.Name, spec.Site = w.Scenario.nameOf(m), m.site
	entity := sim.HashString(spec.Name)
	clocks := w.Scenario.Clocks
	if clocks.Offset != nil {
		s := w.Engine.Key("clock.offset", entity).At(0, 0)
		spec.Clock.Offset = dist.Duration(clocks.Offset, &s)
	}
	if clocks.Drift != nil {
		s := w.Engine.Key("clock.drift", entity).At(0, 0)
		spec.Clock.DriftPPB = PPB(dist.Draw(clocks.Drift, &s))
	}
	id := w.Cluster.Add(spec).ID()
	if w.places[id], w.shared = m, w.shared || spec.Host != nil; spec.Clock.DriftPPB != 0 {
		w.drifts[id] = spec.Clock.DriftPPB
	}
	return id
}

// AddBalancer adds a machine that stands in front of a system and is no member of it.
// It shares the fate of its site; a fault that is aimed at the system leaves it alone,
// and one that is aimed at web.balancer hits nobody else.
func (w *World) AddBalancer(system, site string, spec nodes.Spec) nodes.ID {
	id := w.AddMachine(system+"."+roleBalancer, site, spec)
	w.Front(id)
	return id
}

// Front notes that a machine stands in front of the system that its name begins with.
// When that is cut off from others, it is on the system's side.
func (w *World) Front(id nodes.ID) { w.balancers = append(w.balancers, id) }

// PPB returns a drift in parts per million in the unit of the machines, parts
// per billion, held within what a clock can do.
func PPB(ppm float64) int64 {
	return max(nodes.DriftMin, min(dist.Saturate(float64(ppm*1000)), nodes.DriftMax))
}

// System returns the instance of a system of the scenario; it panics if there
// is none, because the decoder has checked the names.
func (w *World) System(name string) Instance {
	for _, built := range w.Systems {
		if built.Name == name {
			return built.Instance
		}
	}
	panic("experiments: no system " + name + " was built")
}

// usedBy returns the names of the systems that one calls. The caller must not change them.
func (w *World) usedBy(system string) []string {
	used, known := w.uses[system]
	if !known {
		used = slices.Clip(w.Scenario.System(system).Uses())
		w.uses[system] = used
	}
	return used
}

// systemOf returns the name of the system that a machine belongs to: the first
// part of its name.
func systemOf(n *nodes.Node) string {
	name, _, _ := strings.Cut(n.Name(), ".")
	return name
}

// startLoad puts a load group to work.
func (w *World) startLoad(number uint64, l *Load) *workloads.Group {
	load := l.Load
	load.Port, load.Brief = w.PortFor(l.Name, l.Calls, l.Policies), !w.Scenario.KeepsHistories()
	load.Prepare = func(j *ask.Journal) { w.prepare(Asking{l.Name, l.Calls, j}, true, l.Expected()) }
	load.Backup = w.backup(l.Name, l.Calls, l.Policies)
	load.Follower = w.followCalls(l.Name, l.Calls, true, l.Policies)
	if l.Guarded {
		load.Told = w.teller(l.Name)
	}
	if l.Pinned {
		load.Port = load.Port.At(l.Site)
	}
	if load.Site == "" {
		load.Site = Internet
	}
	apart := w.Spacing()
	group := workloads.Start(w.Engine, w.Cluster, number*apart, uint64(len(w.Scenario.Loads))*apart, load)
	for _, id := range group.Machines() {
		w.Network.Crowd(id)
	}
	w.noteGuard(group.Journal(), l.Policies, l.Name)
	return group
}

// Run builds the world of one replication and runs it to its end. It refuses a Computed scenario.
func (s *Scenario) Run(o sim.Options) (*Observation, error) {
	if s.Computed() {
		return nil, errComputed
	}
	w := s.Start(o)
	defer w.Engine.Close()
	if err := w.Engine.Run(s.Window.End()); err != nil {
		variant := ""
		if s.Name != "" {
			variant = fmt.Sprintf("variant %q, ", s.Name)
		}
		return nil, fmt.Errorf("%sseed %d, run %d: %w%s", variant, o.Seed, o.Replication, err, s.remedy(err))
	}
	return w.Observe(), nil
}

// guard completes the options of a run by what keeps it within bounds that no
// decoder can foresee, because closed clients ask again as soon as they are
// answered.
func (w *World) guard(o sim.Options) sim.Options {
	most, events := w.bounds()
	if o.Limits.Events == 0 {
		o.Limits.Events = events
	}
	if o.Limits.Pending == 0 {
		o.Limits.Pending = PendingMax
	}
	interrupted := o.Interrupted
	o.Interrupted = func() bool {
		operations := int64(0)
		for _, group := range w.Groups {
			operations += group.Journal().Len()
		}
		if operations > most {
			panic(&sim.LimitError{Limit: operationsLimit, Max: uint64(most), At: w.Engine.Now()})
		}
		w.settle()
		return interrupted != nil && interrupted()
	}
	return o
}
