package primary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/mistake"
	"nines/nodes"
	protocol "nines/nodes/replication/primary"
)

// maxLagDefault is that of the protocol.
const maxLagDefault = 10 * time.Second

// ackMajority becomes a group, because the protocol has no word for it.
const ackMajority = protocol.AckNone + 1

// own returns the names of the store's machines that a selector means.
func (o *options) own(s *experiments.Scenario, text string) (names []string, err error) {
	system := s.Systems[slices.IndexFunc(s.Systems, func(p experiments.Placed) bool { return p.Options.Places() == &o.Placement })].Name
	for part := range strings.SplitSeq(text, "+") {
		some := slices.DeleteFunc(s.Machines(experiments.Selector{Name: cmp.Or(part, system)}), func(name string) bool {
			return !strings.HasPrefix(name, system+".") || o.keepsCopies(system, name) || o.arbiters != nil && strings.HasPrefix(name, system+"."+roleArbiter)
		})
		if !s.Knows(part) || !(experiments.Selector{Name: part}).Fixed() || len(some) == 0 || part == "" && text != "" {
			return nil, mistake.Unknownf(part, "%q is neither a machine of system %q nor a site where that system has a machine", part, system)
		}
		names = append(names, some...)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// checkAcks returns what is wrong with who must acknowledge, and who is preferred.
func (o *options) checkAcks(s *experiments.Scenario) (string, error) {
	for _, g := range o.acks {
		names, err := o.own(s, g.Name)
		if most := min(int64(len(names)), o.Machines()-1); err == nil && g.Options > most {
			err = fmt.Errorf("a write cannot wait for %d standbys: at most %d can acknowledge it", g.Options, most)
		}
		if err != nil {
			return "ack", err
		}
	}
	if _, err := o.own(s, o.promote); err != nil {
		return "promote", err
	}
	switch _, err := o.own(s, o.prefer); {
	case err != nil:
		return "prefer", err
	case o.InSync > 0 && o.InSync < 2*o.Interval:
		return "in-sync", fmt.Errorf("healthy standbys would drop out of the in-sync set: allow at least two heartbeat intervals (%v)", 2*o.Interval)
	case o.MinBackups >= o.Machines():
		return "min-backups", fmt.Errorf("all writes would be refused: min-backups must be below the number of machines, %d", o.Machines())
	case o.MinBackups > 0 && cmp.Or(o.MaxLag, maxLagDefault) < 2*o.Interval:
		return "max-lag", fmt.Errorf("healthy standbys would not count towards min-backups: allow at least two heartbeat intervals (%v)", 2*o.Interval)
	case o.Refuse && (o.InSync == 0 || o.Fallback > 0):
		return "refuse", fmt.Errorf("the key refuse needs in-sync, and cannot be combined with fallback")
	case o.Refuse && o.acks == nil && o.Ack == protocol.AckNone:
		return "refuse", fmt.Errorf("with ack: none a write needs no standby, so no write would be refused; to refuse writes with " +
			"asynchronous replication, use min-backups")
	case o.InSync > 0 && o.Fallback > 0 && o.Fallback <= o.InSync+o.Interval:
		return "fallback", fmt.Errorf("one failed standby would make the primary stop waiting for all standbys: allow more than in-sync "+
			"plus one heartbeat interval (%v)", o.InSync+o.Interval)
	}
	return "", nil
}

// name puts the machines into the protocol's options, once they are built.
func (o *options) name(w *experiments.World, members []nodes.ID, into *protocol.Options) {
	chosen := func(text string) []nodes.ID {
		names, _ := o.own(w.Scenario, text) // it was checked
		return slices.DeleteFunc(slices.Sorted(slices.Values(members)), func(id nodes.ID) bool { return !slices.Contains(names, w.Cluster.Node(id).Name()) })
	}
	for _, g := range o.acks {
		into.Groups = append(into.Groups, protocol.Group{Members: chosen(g.Name), Backups: g.Options})
	}
	if o.Ack == ackMajority && o.acks == nil {
		into.Groups = []protocol.Group{{Members: chosen(""), Backups: o.voters() / 2}}
		if o.Machines() == 1 {
			into.Groups, into.Ack = nil, protocol.AckNone
		}
	}
	if o.promote != "" {
		into.Candidates = chosen(o.promote)
	}
	if o.prefer != "" {
		into.Preferred = chosen(o.prefer)
	}
}
