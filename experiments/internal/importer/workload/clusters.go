package workload

import (
	"cmp"
	"slices"
	"strings"

	"nines/sim/words"
)

// memberWords tell the members of one cluster apart.
const memberWords = "master primary leader arbiter " + replicaWords

const replicaWords = "replica replicas slave follower secondary standby read"

// VotersLeast is the smallest number of voters, such as Sentinels, whose majority survives the loss of one.
const VotersLeast = 3

// JoinClusters makes one workload of those that are one store, such as a primary, its replicas and
// their Sentinels. Calls to any of them lead to the whole. Only then can it set [MissingCall.Likely].
// A cluster stays apart if it would lose a name that is in use.
func JoinClusters(all []Workload, isInUse func(*Workload) bool) (joined []Workload, notes []string) {
	clusters := clustersOf(all)
	for _, members := range clusters {
		missSentinels(all, members)
		missOtherMembers(all, members)
	}
	headOf := map[string]string{}
	for _, members := range clusters {
		if i := slices.IndexFunc(members[1:], isInUse); i >= 0 {
			for _, w := range members {
				headOf[w.Name], joined = w.Name, append(joined, w.apart())
			}
			notes = append(notes, members[1+i].Name+" seems to be one cluster with "+members[0].Name+", but the corrections name it. So the members stay apart, and none stands in for another.")
			continue
		}
		var names []string
		for _, w := range members {
			headOf[w.Name], names = members[0].Name, append(names, w.Name)
		}
		if joined = append(joined, join(members)); len(members) > 1 {
			notes = append(notes, words.List(names, "and")+" are taken for one cluster, "+names[0]+".")
		}
	}
	for i := range joined {
		w := &joined[i]
		var calls []string
		for _, name := range w.Calls {
			if head := headOf[name]; head != w.Name && head != "" {
				calls = append(calls, head)
			}
		}
		slices.Sort(calls)
		w.Calls = slices.Compact(calls)
		w.guessTargets(joined)
		w.countVoters(joined)
	}
	return joined, notes
}

// missSentinels asks about the callers that know a fixed primary, but not the Sentinels that replace it.
func missSentinels(all []Workload, members []*Workload) {
	primary := members[0]
	if len(members) < 2 || members[len(members)-1].Role != Sentinel {
		return
	}
	for i := range all {
		if slices.Contains(all[i].Calls, primary.Name) {
			all[i].missSentinelsOf(primary)
		}
	}
}

const sentinelPort = "26379"

func (s Setting) mentionsSentinels() bool {
	return strings.Contains(strings.ToLower(s.Name+s.Value), "sentinel") || strings.Contains(s.Value, sentinelPort)
}

func (w *Workload) missSentinelsOf(redis *Workload) {
	// A proxy finds the primary by its own health checks.
	if isClient := w.Product == "" && w.Role != Sentinel && w.Role != Proxy; isClient && !w.knowsSentinels {
		w.DoubtRedundancy("sentinels", "it has the address of "+redis.Name+" but not of its Sentinels, so it may not follow a failover")
	}
}

// clustersOf returns the connected components under areOneStore, each with its primary first.
func clustersOf(all []Workload) (clusters [][]*Workload) {
	taken := make([]bool, len(all))
	for first := range all {
		if taken[first] {
			continue
		}
		members := []*Workload{&all[first]}
		taken[first] = true
		for next := 0; next < len(members); next++ {
			for i := range all {
				if w := &all[i]; !taken[i] && (areOneStore(members[next], w) || areOneStore(w, members[next])) {
					members, taken[i] = append(members, w), true
				}
			}
		}
		slices.SortStableFunc(members, func(a, b *Workload) int { return a.rank() - b.rank() })
		clusters = append(clusters, members)
	}
	return clusters
}

// rank puts a primary before its replicas, and these before Sentinels and arbiters.
func (w *Workload) rank() int {
	switch {
	case w.Role == Sentinel || w.isArbiter():
		return 2
	case anyListed(replicaWords, wordsOf(w.Name)):
		return 1
	}
	return 0
}

func areOneStore(member, head *Workload) bool {
	isWatched := member.Role == Sentinel && head.Product == "redis"
	hasSameProduct := member.Product != "" && member.Product == head.Product && member.store == head.store
	isAlike := hasSameProduct && member.IsCoordinator() == head.IsCoordinator() && !member.Replication.namesOtherSet(head.Replication)
	if !isWatched && !isAlike || member.Namespace != head.Namespace || member.Operated || head.Operated {
		return false
	}
	knows, hasSameStem := slices.Contains(member.Calls, head.Name), stem(member.Name) == stem(head.Name)
	switch {
	case isWatched:
		return knows || len(member.Calls) == 0 && (hasSameStem || stem(member.Name) == "")
	case member.rank() > head.rank():
		return knows || hasSameStem
	}
	// Two databases may know each other only because they share a file of variables.
	sharesCoordinator := member.Product == "kafka" && len(member.Calls) > 0 && slices.Equal(member.Calls, head.Calls)
	isPeer := listed("kafka zookeeper etcd cassandra rabbitmq", member.Product) || !head.knowsOwnAddress
	return hasSameStem && (knows && isPeer || sharesCoordinator || member.store != nil && member.Failover && head.Failover)
}

// stem returns a name without what tells the members of a cluster apart.
func stem(name string) string {
	var kept []string
	for _, word := range wordsOf(name) {
		if word = strings.TrimRight(word, "0123456789"); word != "" && !listed(memberWords+" sentinel", word) {
			kept = append(kept, word)
		}
	}
	return strings.Join(kept, "-")
}

// apart returns a member as a system of its own. An image with only a Sentinel holds no data, so that stays a service.
func (w *Workload) apart() Workload {
	alone := *w
	if w.Role == Sentinel && RoleOf(w.Image) != Sentinel {
		alone.Program, alone.Keys = Program{Product: "redis", Sign: "its Sentinel"}, nil
	}
	return alone
}

func join(members []*Workload) Workload {
	whole, sentinels := *members[0], members[0].Sentinels
	for _, w := range members[1:] {
		whole.Aliases = slices.Concat(whole.Aliases, []string{w.Name}, w.Aliases)
		whole.Replication.Quorum = max(whole.Replication.Quorum, w.Replication.Quorum)
		whole.Replication.Roles = max(whole.Replication.Roles, w.Replication.Roles)
		whole.Replication.MajorityWrites = whole.Replication.MajorityWrites || w.Replication.MajorityWrites
		whole.Calls = slices.Concat(whole.Calls, w.Calls)
		switch {
		case w.Role == Sentinel:
			sentinels += w.Machines
		case w.isArbiter():
			whole.Replication.Arbiters += w.Machines
			whole.Replication.ArbiterZone = cmp.Or(w.ZoneNames...)
		default:
			whole.Machines, sentinels = whole.Machines+w.Machines, sentinels+w.Sentinels
		}
	}
	if whole.Role == Sentinel { // nothing else is known of its Redis, which may be in the same container
		whole.Program = Program{Product: "redis", Sign: "its Sentinel"}
	}
	isManual := slices.ContainsFunc(members, func(w *Workload) bool { return w.Replication.isManual })
	whole.Failover = whole.Failover && !isManual || sentinels >= VotersLeast && sentinels > whole.Replication.Quorum
	whole.Pool = joinPools(members)
	whole.shareControllerNodes()
	return whole
}
