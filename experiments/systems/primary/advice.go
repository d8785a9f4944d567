package primary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	protocol "nines/nodes/replication/primary"
)

// Advice warns of times that are too short for the distances, and of fail-overs that cannot happen.
func (o *options) Advice(s *experiments.Scenario) string {
	return strings.TrimSpace(o.tooShort(s) + " " + cmp.Or(o.electingPair(), o.noSuccessor(), o.sharedFate(s), o.withoutLag(s)))
}

// withoutLag warns of a rule on losses that a year of crashes would seem to confirm: a write that is
// on its way survives its sender, and without lag each one is on its way before it is acknowledged.
func (o *options) withoutLag(s *experiments.Scenario) string {
	isOwn := func(rule experiments.Expectation) bool { return rule.Expression.Args["system"] == s.NameOf(o) }
	hasRate := func(f experiments.Fault) bool { return f.Life != nil }
	sendsAtOnce := o.Ack == protocol.AckNone && o.Machines() > 1 && o.lag.Mean() == 0
	if !sendsAtOnce || !slices.ContainsFunc(contract.LossRules(s), isOwn) || !slices.ContainsFunc(s.Faults, hasRate) {
		return ""
	}
	return "its replication is asynchronous but has no lag, so a crash loses fewer writes here than in a real system. Set lag, such as 100ms."
}

// electingPair warns of a pair that elects through a coordinator. People who know HDFS expect it
// to fail over, but there a third party keeps the log.
func (o *options) electingPair() string {
	if o.elect == "" || o.voters() != 2 || o.hears() != protocol.HearQuorum {
		return ""
	}
	return "the lock holder also needs the votes of a majority, so a system of two machines cannot fail over. Add a third machine, or " +
		"set hear: all-reachable and fallback: 1s, which can lose writes."
}

// tooShort warns of a time that ends before the answer to the next heartbeat is back.
func (o *options) tooShort(s *experiments.Scenario) string {
	trip := s.LongestTrip(o.Replicas, o.Replicas)
	for _, limit := range []struct {
		name, harm string
		span       time.Duration
	}{
		{"lease", "the primary may stop serving", o.Lease},
		{"step-down", "the primary may step down", o.StepDown},
		{"max-lag", "the primary may refuse writes", o.MaxLag},
	} {
		if limit.span > 0 && o.Machines() > 1 && limit.span <= trip+o.Interval {
			return fmt.Sprintf("%s is %v, but a heartbeat interval plus a round trip to the farthest standby takes %v, so %s without any "+
				"fault. Set %[1]s to a few times that.",
				limit.name, limit.span, trip+o.Interval, limit.harm)
		}
	}
	return ""
}

// noSuccessor warns of a site whose loss leaves too few votes for a fail-over. It is silent
// about a site that was given most machines, because that is plainly the store's home.
func (o *options) noSuccessor() string {
	sites := slices.DeleteFunc(slices.Clone(o.Replicas), func(site experiments.Site) bool { return site.Machines == 0 })
	if !o.failover || o.hears() != protocol.HearQuorum || o.arbiters != nil || len(sites) < 2 {
		return ""
	}
	all, p := o.Machines(), o.Options
	if o.acks != nil || o.Ack == ackMajority || o.hear == "majority" {
		p.Ack = protocol.AckNone
	}
	votes := p.Quorum(all)
	if len(o.acks) == 1 && o.acks[0].Name == "" && o.hear == "quorum" { // ack is a number
		votes = max(votes, all-o.acks[0].Options)
	}
	for _, site := range sites {
		switch left := all - site.Machines; {
		case 2*left == all:
			return fmt.Sprintf("if the primary is at site %q and that site fails, no standby is promoted, because half of the machines "+
				"are not a majority. Add a machine at another site, or set hear: all-reachable, which allows split brain.", site.Name)
		case 2*left > all && left < votes:
			return fmt.Sprintf("if the primary is at site %q and that site fails, no standby is promoted, because an acknowledged write "+
				"may exist only there. Set ack: %d, which blocks writes while fewer standbys are up, or set hear: all-reachable, which can lose writes.", site.Name, largestMinority(sites, all))
		}
	}
	return ""
}

// largestMinority returns the machines of the largest site that the others can outvote. With that
// many acks a write has left such a site, and the machines outside it can still give them all.
func largestMinority(sites []experiments.Site, all int64) (machines int64) {
	for _, site := range sites {
		if 2*site.Machines < all {
			machines = max(machines, site.Machines)
		}
	}
	return machines
}

func differences() []experiments.Difference {
	const kafka, mongo, postgres = "Kafka", "MongoDB", "PostgreSQL"
	return []experiments.Difference{
		{Product: kafka, Text: "Kafka's controller tracks the in-sync replica set and can promote any member of it. In the model only " +
			"the primary knows that set, so a candidate needs enough votes to find every write that was acknowledged under `ack`."},
		{Product: kafka, Text: "Kafka's min.insync.replicas counts the leader, so a value of 2 corresponds to `ack: one` with `in-sync` " +
			"and `refuse: true` (reject writes while too few are in sync). Kafka's replicas acknowledge from memory; in the model they sync to disk first."},
		{Product: mongo, Text: "MongoDB remembers the last retryable write of each session. In the model, `deduplicate` remembers a " +
			"fixed number of recent operations across all clients."},
		{
			Product: mongo, ID: "priority-takeover",
			When: "fact(preferred-follows) > 0",
			Text: "A member with a higher priority takes over when it returns. The model does so only if `failback` is set.",
		},
		{Product: postgres, Text: "Base backups correspond to `archive`, WAL archiving to `archive.log`, and recovery_min_apply_delay to " +
			"`delayed.by`. A real point-in-time recovery fails if the archive ends before the recovery target. In the model it stops at the end of " +
			"the archive, and the measure `lost` counts the missing writes."},
		{Product: "HDFS", Text: "The two NameNodes keep their log on separate JournalNodes, so either can take over alone. In the model, " +
			"with `elect` (election by a coordinator's lock), the lock holder still needs the votes of the other machines."},
		{Product: "Akka", Text: "Akka's phi accrual detector approximates the normal distribution by a logistic curve, and has a fixed " +
			"acceptable heartbeat pause (3s in a cluster). In the model the pause is derived from the timeout, unless you set `detector.pause`."},
	}
}
