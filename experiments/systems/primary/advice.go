package primary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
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
	if !sendsAtOnce || !slices.ContainsFunc(judge.LossRules(s), isOwn) || !slices.ContainsFunc(s.Faults, hasRate) {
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
	return "the holder of the lock also needs the votes of a majority, so one of two machines cannot take over. " +
		"Add a third, or set hear: all-reachable and fallback: 1s, which can lose writes."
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
			return fmt.Sprintf("%s is %v, but a heartbeat and a round trip to the farthest backup take %v, so %s without any fault. Set %[1]s to a few times that.",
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
			return fmt.Sprintf("if site %s fails with the primary, no backup is promoted, because half of the machines are no majority. "+
				"Add a machine at another site, or set hear: all-reachable, which allows two primaries.", site.Name)
		case 2*left > all && left < votes:
			return fmt.Sprintf("if site %s fails with the primary, no backup is promoted, because an acknowledged write may be only at that site. "+
				"Set ack: %d, which stops writes while fewer backups are up, or set hear: all-reachable, which can lose writes.", site.Name, largestMinority(sites, all))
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
		{Product: kafka, Text: "Its controller keeps the in-sync set and can promote any member of it. Here only the primary knows that set, so a candidate needs the votes that ack requires."},
		{Product: kafka, Text: "min.insync.replicas counts the leader: 2 is ack: one with in-sync and refuse: true. Its replicas acknowledge from memory; here they sync their disks first."},
		{Product: mongo, Text: "It remembers the last retryable write of each session. Here deduplicate remembers a number of the latest operations of all clients."},
		{
			Product: mongo, ID: "priority-takeover",
			When: "fact(preferred-follows) > 0",
			Text: "A member with a higher priority takes over when it returns. Here that needs the key failback.",
		},
		{Product: postgres, Text: "Its base backups and archived WAL are archive and archive.log, and recovery_min_apply_delay is delayed.by. A point-in-time recovery fails if the archive ends before the target. Here it stops at the end of the archive, and lost counts the rest."},
		{Product: "HDFS", Text: "Its two name nodes keep their log on separate journal nodes, so one can take over alone. With elect, the holder of the lock still needs the votes of the other machines."},
		{Product: "Akka", Text: "Its phi detector approximates the normal distribution by a logistic curve, and has a fixed acceptable pause, 3s in a cluster. Here the pause follows from the time-out: set detector.pause."},
	}
}
