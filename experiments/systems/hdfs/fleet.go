package hdfs

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/systems/internal/stripes"
	"nines/network"
	protocol "nines/nodes/storage/hdfs"
	"nines/sim"
	"nines/sim/dist"
)

// fleet translates a scenario for `fidelity: stripes`. What that cannot honour is refused.
func (o *options) fleet(s *experiments.Scenario, name string) (*stripes.Fleet, *computed.Refusal) {
	key, err := o.checkFleet(s, s.System(name))
	if err != nil {
		return nil, &computed.Refusal{Key: key, Err: err}
	}
	f := &stripes.Fleet{
		Options: o.settings(), Disks: o.disks, DiskSpeed: o.transfer,
		CardSpeed: cmp.Or(s.Topology.Capacity.Card, network.CardDefault),
		From:      s.Window.From.Sub(sim.Start), To: s.Window.To.Sub(sim.Start),
	}
	t := translator{scenario: s, options: o, racks: make(map[string][]int), index: make(map[string]int)}
	for i, machine := range s.Machines(experiments.Selector{Name: name + "." + dataNode}) {
		t.index[machine], t.all = i, append(t.all, i)
	}
	rest := t.all
	for _, site := range s.Sites {
		size := int(o.At(site.Name))
		if size > 0 {
			f.Racks, t.racks[site.Name], rest = append(f.Racks, size), rest[:size], rest[size:]
		}
	}
	for i := range s.Faults {
		one := &s.Faults[i]
		if one.Off() || strikesNobody(one) {
			continue
		}
		hazard, err := t.hazard(one)
		if err != nil {
			return nil, &computed.Refusal{Fault: one.Name, Err: fmt.Errorf("fidelity: stripes cannot follow fault %q: %w", one.Name, err)}
		}
		f.Hazards = append(f.Hazards, hazard)
	}
	return f, nil
}

func strikesNobody(f *experiments.Fault) bool {
	return len(f.Target.Groups) == 1 && f.Target.Groups[0].None || f.Hits != nil && *f.Hits == 0
}

// checkFleet refuses the keys that would change the result, and that one block cannot honour.
func (o *options) checkFleet(s *experiments.Scenario, p *experiments.Placed) (string, error) {
	refuse := func(key, reason string) (string, error) {
		return key, errors.New("fidelity: stripes " + reason + "; remove that setting")
	}
	c := s.Topology.Capacity
	switch {
	case o.Text != "":
		return refuse("text", "stores no `text`")
	case o.Files == 0:
		return "files", errors.New("fidelity: stripes follows a block of the first files, but `files` is 0")
	case o.erasure != nil && o.erasure.share < 1:
		return refuse("erasure.share", "follows one kind of block, so it cannot honour `erasure.share`")
	case o.Capacity > 0:
		return refuse("capacity", "assumes that no disk is ever full, so it cannot honour `capacity`")
	case o.Options.Placement == protocol.Copysets:
		return refuse("placement", "assumes that the whole fleet repairs a DataNode's blocks, so it cannot honour `placement: copysets`")
	case o.paired():
		return refuse("coordinator", "assumes that the NameNode never fails, so it cannot honour `coordinator`")
	case p.Supervisor != nil:
		return refuse("supervisor", "takes the length of a fault from the fault, so it cannot honour `supervisor`")
	case p.On != "":
		return refuse("on", "gives each DataNode a machine of its own, so it cannot honour `on`")
	case c.Uplink > 0 || len(c.Of) > 0:
		return refuse("fidelity", "cannot honour `links.uplink`, which would slow down repairs")
	case c.Core > 0:
		return refuse("fidelity", "cannot honour `links.core`, which would slow down repairs")
	case isLossy(s.Topology):
		return refuse("fidelity", "cannot honour `loss`, `corrupt` or `bandwidth` under `links`")
	}
	return "", nil
}

// isLossy tells whether a link can lose heartbeats, or hold up a transfer.
func isLossy(t *network.Topology) bool {
	for _, from := range t.Sites() {
		for _, to := range t.Sites() {
			l := t.Link(from, to)
			if l.Loss > 0 || l.Corrupt > 0 || l.BytesPerSecond > 0 {
				return true
			}
		}
	}
	return false
}

// translator turns faults into hazards.
type translator struct {
	scenario *experiments.Scenario
	options  *options
	all      []int            // the DataNodes
	racks    map[string][]int // by site
	index    map[string]int   // by the name of a DataNode
}

// harmOf returns what a fault does to stripes, if they can follow it.
func harmOf(t *faultkind.Traits) (harm stripes.Harm, known bool) {
	switch t.Disk {
	case faultkind.DiskErased:
		return stripes.Wipes, true
	case faultkind.DiskFailed:
		return stripes.FailsDisk, true
	}
	return stripes.Silences, t.StopsProcess() || t.Links == faultkind.Split
}

func (t *translator) hazard(f *experiments.Fault) (h stripes.Hazard, err error) {
	harm, known := harmOf(&f.Kind.Traits)
	if !known {
		return h, fmt.Errorf("it knows crash, kill, pause, partition, amnesia and fail, but not %s", f.Kind.Name)
	}
	h.Harm = harm
	if f.Hits != nil {
		h.Hits = *f.Hits
	}
	key := unhonoured(f)
	switch {
	case key != "":
		return h, fmt.Errorf("it cannot honour `%s`", key)
	case len(f.Target.Groups) > 1:
		return h, errors.New("name only the one group that is cut off")
	case harm == stripes.FailsDisk:
		err = t.aimAtDisks(&h, f.Target)
	case f.Target.Sites != nil:
		err = t.aimAtSites(&h, *f.Target.Sites)
	default:
		err = t.aimAtMachines(&h, f.Target)
	}
	return h, cmp.Or(err, schedule(&h, f))
}

// unhonoured returns a key of a fault that stripes cannot honour, if it has one.
func unhonoured(f *experiments.Fault) string {
	repair := repairOf(f)
	switch {
	case f.Replay != nil:
		return "replay"
	case f.Follows != "":
		return "follows"
	case f.Target.Rolling:
		return "rolling()"
	case f.Together > 0:
		return "together"
	case f.If != experiments.Always:
		return "if"
	case f.Until != 0:
		return "until"
	case f.At != 0 && (f.Life != nil || f.Every != nil):
		return "at"
	case repair.Serial:
		return "repair.discipline"
	case f.Repairers > 0 || repair.Repairers > 0:
		return "repair.repairers"
	case repair.Delivery != nil:
		return "repair.delivery"
	}
	return ""
}

// repairOf returns how the disks of a fault are replaced. Other faults have the zero value.
func repairOf(f *experiments.Fault) *experiments.Repair {
	repaired, ok := f.Harm.(experiments.Repaired)
	if !ok {
		return new(experiments.Repair)
	}
	return repaired.Repair()
}

// schedule gives a hazard the rate and the length of a fault.
func schedule(h *stripes.Hazard, f *experiments.Fault) error {
	gap, key := f.Life, "life"
	if f.Every != nil {
		gap, key, h.Overlaps = f.Every, "every", true
	}
	h.Length = cmp.Or(repairOf(f).Time, f.Mend)
	if f.Lasts {
		h.Length = dist.Constant(f.For)
	}
	switch {
	case gap == nil:
		return errors.New("it strikes once; give it a rate, such as `mtbf: 30d`")
	case !dist.IsExponential(gap):
		return fmt.Errorf("it needs a constant rate, so `%s` must be exponential", key)
	case gap.Mean() < 1:
		return fmt.Errorf("`%s` must be above 0s", key)
	case h.Length == nil:
		return errors.New("it never ends; give it `repair` or `mttr`")
	case h.Length.Mean() > float64(sim.Never):
		return errors.New("`repair` has no finite mean")
	}
	h.Gap = gap.Mean()
	return nil
}

func (t *translator) aimAtDisks(h *stripes.Hazard, target experiments.Target) error {
	of := target.Groups[0]
	_, disks := t.scenario.Worn(of.Name)
	isAll := of.Any == nil && disks == t.options.Components()
	switch {
	case isAll && (target.Each || h.Hits > 0) && !of.Draws():
		h.Units = singly(t.all)
	case isAll && !target.Each && of.Counted():
		h.Units, h.Picks, h.Pool = [][]int{t.all}, min(of.Random, disks), disks
	default:
		return errors.New("its target must be each(disk), random(N, disk), or all disks with `hits`")
	}
	return nil
}

func (t *translator) aimAtSites(h *stripes.Hazard, of experiments.Selector) error {
	sites := t.scenario.SitesOf(of)
	for _, site := range sites {
		if t.racks[site] != nil {
			h.Units = append(h.Units, t.racks[site])
		}
	}
	isStruck := func(site experiments.Site) bool { return slices.Contains(sites, site.Name) }
	return checkAim(h, slices.ContainsFunc(t.options.nameNodes, isStruck))
}

func (t *translator) aimAtMachines(h *stripes.Hazard, target experiments.Target) error {
	of := target.Groups[0]
	isBurst := of.Counted() && !target.Each
	if !isBurst && !of.Fixed() {
		return errors.New("its target must be fixed machines or sites, each(), each-site() or random(N)")
	}
	machines := t.scenario.Machines(of)
	var dataNodes []int
	for _, machine := range machines {
		i, isDataNode := t.index[machine]
		if isDataNode {
			dataNodes = append(dataNodes, i)
		}
	}
	slices.Sort(dataNodes)
	switch {
	case dataNodes == nil:
	case target.Each || h.Hits > 0:
		h.Units = singly(dataNodes)
	default:
		h.Units = [][]int{dataNodes}
	}
	if isBurst {
		h.Picks, h.Pool = min(of.Random, int64(len(machines))), int64(len(machines))
	}
	return checkAim(h, len(dataNodes) < len(machines))
}

// checkAim refuses a fault whose harm to the NameNode would be all or most of its harm.
func checkAim(h *stripes.Hazard, strikesNameNode bool) error {
	switch {
	case h.Units == nil:
		return errors.New("it strikes no DataNode, and stripes assume that nothing else fails")
	case h.Harm == stripes.Wipes && strikesNameNode:
		return errors.New("it can wipe the NameNode, which loses all blocks; aim it at DataNodes, or give the NameNode a site of its own")
	}
	return nil
}

// singly makes a unit of each DataNode.
func singly(dataNodes []int) [][]int { return slices.Collect(slices.Chunk(dataNodes, 1)) }
