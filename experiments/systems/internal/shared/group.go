package shared

import (
	"fmt"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/consensus/host"
	"nines/nodes/disk"
	"nines/sim/dist"
)

// Group returns the settings of a Raft group inside another kind, by its shortest election time-out.
func Group(election time.Duration) (g host.Options) {
	g.Election, g.MinTimeout, g.Heartbeat = dist.Uniform(election, 2*election), election, election/3
	g.PreVote, g.CheckQuorum = true, true
	return g
}

// LongestTrip returns the round trip between the farthest two machines, given the time of one way.
func LongestTrip(sites []experiments.Site, way func(from, to string) time.Duration) (longest time.Duration) {
	for _, a := range sites {
		for _, b := range sites {
			if min(a.Machines, b.Machines) > 0 && (a.Name != b.Name || a.Machines > 1) {
				longest = max(longest, way(a.Name, b.Name)+way(b.Name, a.Name))
			}
		}
	}
	return longest
}

// Logged are the options of a system that keeps a log on one machine, or on a Raft group.
type Logged struct {
	experiments.Placement
	Disk     dist.Distribution
	Election time.Duration
}

// Around returns its parameters, with those of the kind in their middle.
func (l *Logged) Around(own ...param.Param) []param.Param {
	all := append([]param.Param{{Name: "machines", Value: param.Places(&l.Replicas), Default: "1",
		Doc: "number of machines. Two or more form a Raft group, whose leader serves all requests; the first machine starts as the leader"}}, own...)
	return append(all,
		param.Param{Name: "disk", Label: "disk sync time", Value: param.Times(&l.Disk), Default: "100us", Doc: "how long one disk sync (fsync) of the log takes. " +
			"Records that are waiting at the same time share one sync (group commit)"},
		param.Param{Name: "election", Label: "election timeout", Value: param.Duration(&l.Election, 3*time.Millisecond, param.Day), Default: "150ms",
			Idle: param.Unless(func() bool { return l.Machines() > 1 }, "there is one machine"),
			Doc:  "the minimum election timeout of the Raft group. The maximum is twice this value, and the heartbeat interval is a third of it"},
		l.ConnectionsParam())
}

// membersMax is how many members a Raft group can have.
const membersMax = 64

// Check refuses a group that is too large.
func (l *Logged) Check(*experiments.Scenario) (string, error) {
	if l.Machines() > membersMax {
		return "machines", fmt.Errorf("a Raft group has at most %d machines, not %d", membersMax, l.Machines())
	}
	return "", nil
}

// Trip returns the longest mean round trip between the sites of the machines.
func (l *Logged) Trip(s *experiments.Scenario) (trip time.Duration) {
	for _, a := range l.Replicas {
		for _, b := range l.Replicas {
			trip = max(trip, min(s.Topology.MeanLatency(a.Name, b.Name), time.Hour)+min(s.Topology.MeanLatency(b.Name, a.Name), time.Hour))
		}
	}
	return trip
}

// Advice warns of an election time-out that does not fit the distances.
func (l *Logged) Advice(s *experiments.Scenario) string {
	if l.Machines() == 1 {
		return ""
	}
	return SlowVotes(l.Trip(s)+2*min(Mean(l.Disk), param.Day), l.Election)
}

// SlowVotes warns if a vote takes as long as the shortest election time-out.
func SlowVotes(vote, election time.Duration) string {
	if vote < election {
		return ""
	}
	return fmt.Sprintf("a vote in a Raft group takes %v on average, but election timeouts start at %v. The group may fail to keep a "+
		"leader. Set election to about ten times that.",
		vote.Round(time.Millisecond), election)
}

// Add adds the machines.
func (l *Logged) Add(w *experiments.World, name string, boot func() nodes.Protocol) []nodes.ID {
	machines := w.AddMachines(name, l.Replicas, nodes.Spec{Boot: boot, Disk: &disk.Options{Model: disk.Syncing(l.Disk)}})
	w.Cluster.SetMembers(machines)
	return machines
}

// Settling returns how long the machines need to serve again after a fault, if no message is lost.
func (l *Logged) Settling() time.Duration {
	syncs := 10 * min(Mean(l.Disk), param.Day)
	if l.Machines() == 1 {
		return syncs
	}
	return syncs + 20*l.Election // votes may be split
}
