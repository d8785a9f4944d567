package spof

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/internal/vocabulary/kinds"
	"nines/nodes"
	"nines/sim"
	"nines/sim/words"
)

// This file prepares the scenario of a study, and lists the failures to simulate. The stage is the
// scenario without its faults, under a constant load. A Loss is the permanent failure of one machine,
// system, site or region. The horizon is the window after the crash in which lost requests are
// counted. A World is a simulation in progress, and its Groups are the workloads' clients. A node may
// be a process on another node, its Host; Tenants are what runs on a machine. A Scheduled system runs
// as pods on a node pool.

// FaultName is the name of the crash in the scenario that reproduces a failure.
const FaultName = "loss"

// setStage derives the stage from a variant by removing everything that is tied to a point in time:
// faults, scripts, floods, surges and rate curves. Any time after the warm-up is then equivalent to any
// other. Each removal is recorded as a caveat.
func (s *Study) setStage(file *experiments.File, variant *experiments.Scenario) (err error) {
	remove := func(path string) document.Entry { return document.NewEntry(path, &document.Node{Kind: document.Null}) }
	changes := []document.Entry{remove("measure"), document.NewEntry("measure.to", document.NewText("1s"))}
	var faults, scripts, floods, timed, pinned []string
	for _, f := range variant.Faults {
		faults = append(faults, f.Name)
	}
	if variant.Resolved.Get("faults") != nil {
		changes = append(changes, remove("faults"))
	}
	for _, l := range variant.Loads {
		if l.Script != nil {
			scripts, changes = append(scripts, l.Name), append(changes, remove("load."+l.Name))
			continue
		}
		if l.Flood { // traffic that need not be served, such as an attack
			floods, changes = append(floods, l.Name), append(changes, remove("load."+l.Name))
			continue
		}
		for _, key := range []string{"from", "to", "surge"} {
			if variant.Resolved.Get("load").Get(l.Name).Get(key) != nil {
				changes = append(changes, remove("load."+l.Name+"."+key))
			}
		}
		if l.Pinned { // its clients call only machines at their own site
			pinned = append(pinned, l.Name)
		}
		curved := l.Open != nil && l.Open.Curve != nil
		if curved {
			changes = append(changes, document.NewEntry("load."+l.Name+".open", document.NewText(strconv.FormatFloat(l.Open.PerSecond, 'f', -1, 64)+"/s")))
		}
		hasSurges := l.Open != nil && l.Open.Surges != nil
		variesOverTime := curved || l.From > 0 || l.To < variant.Window.To || hasSurges
		if variesOverTime {
			timed = append(timed, l.Name)
		}
	}
	if len(scripts)+len(floods) == len(variant.Loads) {
		return errors.New("spof measures how failures affect requests, but the scenario has no open-loop or closed-loop workload: add one under `load`, for example with `open: 50/s`")
	}
	s.addCaveat(caveat.FaultsLeftOut, faults)
	s.addCaveat(caveat.PinnedClients, pinned)
	s.addCaveat(caveat.ScriptsLeftOut, scripts)
	s.addCaveat(caveat.FloodsLeftOut, floods)
	s.addCaveat(caveat.ConstantLoad, timed)
	if s.file, err = decode.Design(file, variant.Name, changes, nil, s.Registry); err != nil {
		return err
	}
	stage := *s.file.Variants[0]
	s.remarks = s.remarks.With(judge.UnreachedBy(stage.Loads, variant)...)
	stage.Measures, stage.Series, stage.Loads = nil, nil, slices.Clone(stage.Loads)
	stage.Window.To, stage.Window.Drain = sim.Never, 0
	for i := range stage.Loads {
		stage.Loads[i].To = sim.Never
		s.deadline = max(s.deadline, stage.Loads[i].Deadline)
	}
	fates.Follow(&stage) // track each operation to the end of its asynchronous work
	s.stage, s.hasAsyncWork = &stage, fates.Defers(&stage)
	return nil
}

// addCaveat records a caveat about the given names, if there are any.
func (s *Study) addCaveat(code caveat.Code, names []string) {
	s.remarks = s.remarks.With(caveat.Of(code, names)...)
}

// Scenario returns the stage with the crash of a target, for nines run. It ends at the horizon.
func (s *Study) Scenario(target string) *document.Node {
	text := func(path, value string) document.Entry { return document.NewEntry(path, document.NewText(value)) }
	changes := []document.Entry{
		document.NewEntry("expect", &document.Node{Kind: document.Null}), text("measure.to", sim.FormatDuration(s.crashAt+s.horizon)),
	}
	for _, l := range s.stage.Loads {
		if l.From > 0 {
			changes = append(changes, text("load."+l.Name+".from", sim.FormatDuration(time.Duration(l.From))))
		}
	}
	if target != "" {
		changes = append(changes, text("faults."+FaultName+".crash", target), text("faults."+FaultName+".at", sim.FormatDuration(s.crashAt)))
	}
	return new(document.Reader).Apply(s.file.Written, changes...)
}

// Observe repeats the first run of a failure up to the horizon, for the architecture diagram.
func (s *Study) Observe(l *Loss) (*experiments.Observation, error) {
	stage := *s.stage
	stage.Faults, stage.Loads = []experiments.Fault{s.crash(l.Target, s.crashAt)}, slices.Clone(stage.Loads)
	stage.Window.From, stage.Window.To, stage.Window.Drain = sim.Time(s.crashAt), sim.Time(s.crashAt+s.horizon), s.deadline
	for i := range stage.Loads {
		stage.Loads[i].To = stage.Window.To
	}
	stage.Cap = experiments.GatheredMax              // keep every operation, however many, because the diagram counts calls
	if s.autoscalingTime == 0 && l.Gathered == nil { // Gathered: earlier outages have moved the pods
		return stage.Run(sim.Options{Seed: s.Seed, Interrupted: s.Interrupted})
	}
	w := s.newWorldFrom(l.layout(), stage, firstRun)
	defer w.close()
	if err := w.advanceTo(stage.Window.To.Add(s.deadline)); err != nil {
		return nil, err
	}
	return w.world.Observe(), nil
}

// crash returns a fault that crashes the target permanently.
func (s *Study) crash(target string, at time.Duration) experiments.Fault {
	kind := kinds.Fault(s.Registry, faultkind.Crash)
	selector := experiments.Selector{Name: target}
	if several, err := experiments.ParseSelector(target); err == nil && several.Any != nil { // a union, such as a+b
		selector = several
	}
	return experiments.Fault{
		Name: FaultName, Kind: kind, Harm: kind.New(), Schedule: experiments.Schedule{At: sim.Time(at)},
		Target: experiments.Target{Text: target, Groups: []experiments.Selector{selector}},
	}
}

// listLosses fills s.losses with the failures to simulate. It inspects a warmed-up world rather than the
// scenario, so it works for every kind of system. If no fault can target some member or load balancer on
// its own, whyUndecided says so.
func (s *Study) listLosses(w *experiments.World) (whyUndecided string) {
	var sites, untargetable, managed, hosted []string
	needed := judge.Needed(s.stage) // the workloads' hard dependencies
	for _, system := range w.Systems {
		if s.stage.Managed(system.Name) { // a provider's service, which fails only as a whole
			managed = append(managed, system.Name)
			s.losses = append(s.losses, &Loss{Target: system.Name, Sort: System, systemSize: math.MaxInt32})
			continue
		}
		machines := len(system.Instance.Members())
		for _, group := range s.groupsOf(w, system) {
			chosen := group.machines[0]
			sites = words.Once(sites, chosen.Site())
			if s.isLostAsItsNode(w, system, group, needed) {
				continue
			}
			l := &Loss{Target: w.SelectorOf(chosen.ID()), Sort: Machine, System: system.Name, systemSize: machines, stores: s.storesOn(chosen.Tenants())}
			l.soleBalancer = group.Role == "balancer" && group.Size == 1
			l.DefaultBalancer = group.Role == "balancer" && hasDefaultBalancers(system)
			isSoleLeader := trial.Leads(chosen) && machines > 1 && s.hitsOne(w, system.Name+".leader")
			if isSoleLeader {
				l.Target, l.Machine = system.Name+".leader", l.Target
			} else if !s.hitsOne(w, l.Target) {
				untargetable = append(untargetable, l.Target)
				isBalancerAtSite := w.RoleOf(chosen.ID()) == "balancer" && chosen.Site() != experiments.Internet
				if isBalancerAtSite || slices.Contains(system.Instance.Members(), chosen.ID()) {
					whyUndecided = l.Target + " was not tested, because no fault can target that machine alone"
				}
				continue
			}
			for _, n := range group.machines {
				if n != chosen {
					l.Equals = append(l.Equals, w.SelectorOf(n.ID()))
				}
			}
			isNeighbour := func(n *nodes.Node) bool { return n != chosen && n != chosen.Host() }
			if s.stage.OnPool(s.stage.System(system.Name)) && slices.ContainsFunc(chosen.Tenants(), isNeighbour) {
				hosted = append(hosted, l.Target)
			}
			s.losses = append(s.losses, l)
		}
		p := s.stage.System(system.Name)
		hasOwnMachines := !p.Scheduled() && !s.stage.OnPool(p) // otherwise the failure of its node pool covers it
		if machines > 1 && hasOwnMachines {
			s.losses = append(s.losses, &Loss{Target: system.Name, Sort: System, systemSize: math.MaxInt32})
		}
	}
	s.addCaveat(caveat.LostWithHost, hosted)
	s.addCaveat(caveat.Managed, managed)
	s.addCaveat(caveat.NeverFails, untargetable)
	s.listPlaces(w, sites) // sites and regions
	s.noteAllPods(w)       // marks failures that take down all pods of a deployment
	s.listGatherings(w)    // nodes and sites on which earlier outages can concentrate pods
	return whyUndecided
}

// isLostAsItsNode reports whether a process needs no row in the results, because crashing it means crashing a
// pool node that is simulated anyway. A second row would blame the process for errors caused by its
// neighbours. It still gets a row if requests depend on it and it is the only replica, or the leader of
// replicas on other nodes.
func (s *Study) isLostAsItsNode(w *experiments.World, system experiments.Built, g group, needed map[string]bool) bool {
	n := g.machines[0]
	if n.Host() == n || !s.stage.OnPool(s.stage.System(system.Name)) {
		return false
	}
	members := system.Instance.Members()
	isNeeded := slices.Contains(members, n.ID()) && needed[system.Name]
	isSpread := slices.ContainsFunc(members, func(id nodes.ID) bool { return w.Cluster.Node(id).Host() != n.Host() })
	isOnlyReplica := g.Size == 1 && slices.Index(members, n.ID()) == 0 // further members have other roles, such as controller
	standsOut := isOnlyReplica || isSpread && trial.Leads(n)
	return !isNeeded || !standsOut
}

// group is a set of equivalent machines. Only the first is crashed, and its result applies to all.
type group struct {
	modes.Part // their system and Role, and how many machines (Size) have that role
	machines   []*nodes.Node
}

// groupsOf returns the groups of equal machines of a system, its balancers included.
func (s *Study) groupsOf(w *experiments.World, system experiments.Built) (groups []group) {
	var machines []*nodes.Node
	var spares []nodes.ID
	if e, ok := system.Instance.(experiments.Elastic); ok {
		spares = e.Spares() // empty slots for further machines or pods
	}
	clients := make(map[nodes.ID]bool)
	for _, g := range w.Groups {
		for _, id := range g.Machines() {
			clients[id] = true
		}
	}
	if named, ok := system.Instance.(interface{ OutsideCheckers() []nodes.ID }); ok {
		for _, id := range named.OutsideCheckers() { // health checkers of the DNS provider
			clients[id] = true
		}
	}
	for _, n := range w.Cluster.All() {
		isOwn := !clients[n.ID()] && !slices.Contains(spares, n.ID()) && strings.HasPrefix(n.Name(), system.Name+".")
		if !isOwn {
			continue
		}
		isPod := s.stage.System(system.Name).Scheduled()
		host := n.Host()
		crashesWithHost := host != n && (isPod || strings.HasPrefix(host.Name(), system.Name+"."))
		if crashesWithHost {
			continue
		}
		machines = append(machines, n)
	}
	for _, class := range trial.Classes(w, machines) { // by role, with leaders apart
		equals := class.Groups
		if s.Each { // the user wants every machine crashed
			equals = slices.Collect(slices.Chunk(slices.Concat(equals...), 1))
		}
		for _, indexes := range equals { // they may be rotated to start at the leader, which is harmless because all groups are tried
			g := group{Part: class.Part}
			for _, i := range indexes {
				g.machines = append(g.machines, machines[i])
			}
			groups = append(groups, g)
		}
	}
	slices.SortFunc(groups, func(a, b group) int { return cmp.Compare(a.machines[0].ID(), b.machines[0].ID()) })
	return groups
}

// storesOn returns the systems that run on any of the nodes and guarantee that acknowledged writes are
// durable.
func (s *Study) storesOn(all []*nodes.Node) (stores []string) {
	for _, p := range s.stage.Systems {
		isDurable := slices.Contains(traits.Of(p.Options).Promises, traits.NoLoss)
		if isDurable && slices.ContainsFunc(all, func(n *nodes.Node) bool { return strings.HasPrefix(n.Name(), p.Name+".") }) {
			stores = append(stores, p.Name)
		}
	}
	return stores
}

// hitsOne reports whether target is a valid fault selector that currently matches exactly one machine.
func (s *Study) hitsOne(w *experiments.World, target string) bool {
	f := s.crash(target, 0)
	f.Target.Each = true
	return s.stage.Knows(target) && w.Turns(&f) == 1 // with Each, a fault takes one turn per machine
}
