package faults

import (
	"fmt"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/network"
	"nines/nodes"
	"nines/sim/words"
)

// All returns the faults that scenarios may inject.
func All() []*experiments.FaultKind {
	kinds := append(partitions(), degrade(), lateMessageFault(), deadPath())
	kinds = append(kinds, machineFaults()...)
	kinds = append(kinds, diskFaults()...)
	return append(kinds, componentFault(), monkeyFault())
}

// oneByOne ends the description of a network fault's target.
const oneByOne = "One group may be each(db) or each-site(), which gives every machine or site its own schedule"

// linksOf has the trait of each shape of a cut.
var linksOf = map[network.Shape]faultkind.Links{
	network.Split: faultkind.Split, network.OneWay: faultkind.OneWay, network.Bridge: faultkind.Bridged, network.Ring: faultkind.Ringed,
}

// partitions returns the shapes of a cut.
func partitions() []*experiments.FaultKind {
	lost := []faultkind.Detail{{Param: "loss", Format: "%s lost", IsShare: true, Implied: "1"}}
	shape := func(name string, s network.Shape, least, most int64, example string, told faultkind.Forms, doc string) *experiments.FaultKind {
		return &experiments.FaultKind{
			Name: name, Doc: doc, Example: example,
			Labels: experiments.FaultLabels{Occurrence: "partition", Target: "partitioned machines"},
			Traits: faultkind.Traits{Links: linksOf[s], Story: faultkind.Story{Between: told, Details: lost}},
			Cuts:   s == network.Split || s == network.OneWay, Groups: true, Least: least, Most: most, Rest: least == 2,
			Target: "a list of groups, each a selector of machines or a workload; if a group is a site, the clients there belong to it. " + oneByOne,
			New:    func() param.Grouped { return &cut{shape: s} },
		}
	}
	return []*experiments.FaultKind{
		shape(faultkind.Partition, network.Split, 2, 0, "{partition: [A, B], at: 10s, for: 20s}",
			faultkind.Forms{One: "{sides}"},
			"A network partition: the groups cannot reach each other. Machines in the same group still can. If you "+
				"name only one group, it is isolated from all other machines. A workload that has no site still reaches "+
				"both sides, unless you name only one group and the workload calls a service behind DNS or on shared Kubernetes nodes."),
		shape("one-way", network.OneWay, 2, 2, "{one-way: [A, B], at: 10s, for: 20s}",
			faultkind.Forms{One: "messages from {first} do not reach {second}"},
			"Messages from the first group do not reach the second. The other direction works. If you name only one group, its messages reach no machine outside it."),
		shape("bridge", network.Bridge, 3, 0, "{bridge: [B1, A, B2+B3], at: 10s, for: 20s}",
			faultkind.Forms{One: "{sides}, but {first} still reaches each side", Several: "{sides}, but {first} still reach each side"},
			"The first group can reach all others, but the others cannot reach each other."),
		shape("ring", network.Ring, 4, 0, "{ring: [A1, A2, B1, B2], at: 10s, for: 20s}",
			faultkind.Forms{One: "{groups} form a ring, in which each reaches only its neighbours"},
			"Each group can reach only its two neighbours in the list. The first and the last group are neighbours, too."),
	}
}

// cut parts groups from each other.
type cut struct {
	shape network.Shape
	hold  bool
	loss  float64
}

func (c *cut) Params() []param.Param {
	return []param.Param{
		{Name: "hold", Label: "holding of messages", Value: param.Bool(&c.hold), Default: "false",
			Doc: "true: hold the messages, and deliver them in order when the fault ends; false: drop them"},
		{Name: "loss", Label: "partition loss rate", Value: param.Share(&c.loss), Default: "100%",
			Doc: "share of messages that do not get through, chosen at random; with `hold: true` it must be 100%"},
	}
}

// Check refuses a cut that does nothing.
func (c *cut) Check(*experiments.Scenario) (string, error) {
	switch {
	case c.loss == 0:
		return "loss", fmt.Errorf("loss: 0%% would have no effect")
	case c.hold && c.loss != 1:
		return "loss", fmt.Errorf("with `hold: true`, a partition holds all messages, so `loss` must be 100%%")
	}
	return "", nil
}

// Strike puts the partition in force. Where it turns out that a group is empty,
// because nobody leads or all are taken, there may be nothing to part.
func (c *cut) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	p := network.Partition{Groups: targets, Shape: c.shape, Loss: c.loss, Name: w.Episode()}
	if c.hold {
		p.Mode = network.Hold
	}
	if p.Shape == network.Split {
		p.Groups = populated(p.Groups)
	}
	if w.Network.Check(p) != nil {
		return experiments.Strike{Effect: func() string { return "found no machines to separate" }, Missed: true}
	}
	made := w.Network.Cut(p)
	return experiments.Strike{End: made.Heal, Effect: func() string { return describe(made.Effect()) }}
}

func populated(groups [][]nodes.ID) (kept [][]nodes.ID) {
	for _, group := range groups {
		if len(group) > 0 {
			kept = append(kept, group)
		}
	}
	return kept
}

// describe tells in words what a fault of the network has done.
func describe(e network.Effect) string {
	var parts []string
	noun := "network message" // said once, so that nobody reads it as the messages of a queue
	for _, done := range []struct {
		verb  string
		count uint64
	}{
		{"dropped", e.Killed}, {"held", e.Held}, {"slowed", e.Slowed},
		{"duplicated", e.Duplicated}, {"reordered", e.Reordered}, {"damaged", e.Damaged}, {"set back", e.Retried},
	} {
		if done.count > 0 {
			parts = append(parts, done.verb+" "+words.Count(done.count, noun))
			noun = "message"
		}
	}
	if parts == nil {
		return "affected no message"
	}
	return strings.Join(parts, ", ")
}

// degrade is a grey failure of the network.
func degrade() *experiments.FaultKind {
	return &experiments.FaultKind{
		Name: "degrade", Groups: true, Passable: true, Least: 2, Most: 2, Rest: true,
		Target:  "a list of two groups, each a selector or a workload: the links between them are degraded; if you name only one group, its links to all other machines and to workloads that have a site are degraded. " + oneByOne,
		Labels:  experiments.FaultLabels{Occurrence: "degradation", Target: "degraded links"},
		Example: "{degrade: [A, B], latency: 10, loss: 1%, at: 10s, for: 20s}",
		Doc:     "The links between the groups become slow or unreliable, in both directions. The parameters say how. This is a grey failure: the network is degraded without being down.",
		New:     func() param.Grouped { return new(degradation) },
		Traits: faultkind.Traits{Links: faultkind.Degraded, Story: faultkind.Story{
			Between: faultkind.Forms{One: "the links from {first} to {second} degrade in both directions"},
			Details: []faultkind.Detail{
				{Param: "latency", Format: "%s times the latency"},
				{Param: "delay", Format: "an extra delay of %s"},
				{Param: "bandwidth", Format: "%s times the bandwidth"},
				{Param: "loss", Format: "%s lost", IsShare: true},
				{Param: "duplicate", Format: "%s duplicated", IsShare: true},
				{Param: "reorder", Format: "%s reordered", IsShare: true},
				{Param: "corrupt", Format: "%s damaged", IsShare: true},
			},
		}},
	}
}

// degradation makes links worse.
type degradation struct {
	network.LinkChange
	written [4]*struct{} // of the shares; nil: it was left out
}

// share tells 0%, which is often the first value of an axis, from a share that was left out.
func (d *degradation) share(number int, into *float64) param.Value {
	return param.Maybe(&d.written[number], func(*struct{}) param.Value { return param.Share(into) })
}

func (d *degradation) Params() []param.Param {
	return []param.Param{
		{Name: "latency", Label: "latency factor", Value: param.Number(&d.Latency, 1e-3, 1e6), Doc: "the latency is multiplied by this"},
		{Name: "delay", Label: "added latency", Value: param.Times(&d.Delay), Doc: "extra latency, drawn for each message"},
		{Name: "bandwidth", Label: "bandwidth factor", Value: param.Number(&d.Bandwidth, 1e-6, 1e6), Doc: "the bandwidth is multiplied by this; bulk transfers are slowed on all links, and messages only on links that have a bandwidth"},
		{Name: "loss", Label: "added loss rate", Value: d.share(0, &d.Loss), Doc: "share of messages that are lost, in addition to what the link loses anyway"},
		{Name: "duplicate", Label: "duplication rate", Value: d.share(1, &d.Duplicate), Doc: "share of messages that arrive twice"},
		{Name: "reorder", Label: "reordering rate", Value: d.share(2, &d.Reorder), Doc: "share of messages that are delayed, so that others overtake them; the link's `reorder-delay` sets the delay"},
		{Name: "corrupt", Label: "corruption rate", Value: d.share(3, &d.Corrupt), Doc: "share of messages that are damaged; in the built-in systems, they fail their checksum and are dropped"},
	}
}

// Check refuses a change that changes nothing.
func (d *degradation) Check(*experiments.Scenario) (string, error) {
	if len(param.Print(d.Params())) == 0 {
		return "", fmt.Errorf("the fault changes nothing: set latency, delay, bandwidth, loss, duplicate, reorder or corrupt")
	}
	return "", nil
}

// Advice warns of a fault that has only shares of 0%.
func (d *degradation) Advice(*experiments.Scenario) string {
	if d.LinkChange != (network.LinkChange{}) {
		return ""
	}
	return "it has no effect with a share of 0%"
}

func (d *degradation) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	if len(targets[0]) == 0 || len(targets[1]) == 0 {
		return experiments.Missed() // not the links to everybody, which is what no group means to the network
	}
	change := d.LinkChange
	change.Name = w.Episode()
	c := w.Network.Degrade(targets[0], targets[1], change)
	return experiments.Strike{End: c.Undo, Effect: func() string { return describe(c.Effect()) }}
}

// deadPath is the failure of one of several ways between sites.
func deadPath() *experiments.FaultKind {
	return &experiments.FaultKind{
		Name: "dead-path", Path: true,
		Target:  "the name of a path between sites, as defined under the scenario's key `links`",
		Labels:  experiments.FaultLabels{Occurrence: "path outage", Target: "failed path", Failure: true},
		Traits:  faultkind.Traits{Story: faultkind.Story{Whole: "network path %q stops working"}},
		Example: "{dead-path: north, at: 10s, for: 20s}",
		Doc: "A path between sites, such as a cable or a switch, stops working. Messages on it are lost. After some " +
			"time, messages take the next path that works. The key `links.reroute` sets this time.",
		New: func() param.Grouped { return dead{} },
	}
}

type dead struct{}

func (dead) Params() []param.Param { return nil }

func (dead) Strike(w *experiments.World, f *experiments.Fault, _ [][]nodes.ID) experiments.Strike {
	o := w.Network.Fail(f.Target.Path)
	return experiments.Strike{End: o.Repair, Effect: func() string { return describe(o.Effect()) }}
}
