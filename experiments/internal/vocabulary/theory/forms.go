package theory

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/faultkind"
)

// This file has the analytical formulas for each kind of system. A subject is one measure of one
// system, with its workload and fault; Args are the measure's arguments, of which "when" restricts it
// to a phase of the run. A form is a formula and its assumption, and is empty if none applies. SYSTEM,
// LOAD and FAULT are placeholders for paths in the scenario.
//
// A fault's Life is its time to failure, Mend its time to repair, and Lasts means that it has a fixed
// duration. Window.Steady means that a steady state is measured. Closed lists the analytical results
// that the scenario already has. The measure sojourn is the response time.

// up is the availability of one repairable machine: MTTF / (MTTF + MTTR).
const up = "FAULT.life / (FAULT.life + FAULT.repair)"

// isCrashAvailability tells whether the measure is the availability of machines that fail and are repaired.
func (s subject) isCrashAvailability() bool {
	return (s.Measure.Name == "yield" || s.Measure.Name == "uptime") && s.traits.IsPlainCrash() && s.failsAndRepairs()
}

// failsAndRepairs tells whether the measure is of a whole run in which the fault alternates with its repair.
func (s subject) failsAndRepairs() bool {
	independent := s.fault.Target.Sites == nil && s.fault.Hits == nil && s.fault.Repairers == 0
	alternates := s.fault.Life != nil && s.fault.Mend != nil && independent
	return s.Args["when"] == "" && alternates
}

// ofRegister covers a replicated register: quorum availability, messages per operation, and stale
// reads caused by clock skew.
func ofRegister(s subject) form {
	places := s.System(s.system).Options.Places() // where its machines are
	n := places.Machines()
	oneByOne := s.fault.Target.Each || s.fault.Target.Rolling || s.fault.Hits != nil
	onePartition := s.traits.Links == faultkind.Split && s.fault.Lasts && s.fault.Every == nil && !oneByOne
	fixedRatePerSite := s.load.Pinned && s.load.Open != nil // Pinned: clients call only machines at their own site
	spansPartition := s.Args["when"] == "" && onePartition && fixedRatePerSite
	onlyQuorumMatters := n == 1 || places.Coordinators != nil // Coordinators: separate machines that serve the clients
	// These message types are the request and response of the query phase and of the store phase.
	faultFreePhases := s.Args["kinds"] == "query+report+store+stored" && len(s.Faults) == 0
	skewedScript := len(s.load.Script) == 3 && s.Clocks.Offset != nil // two writes and a read
	switch name := s.Measure.Name; {
	case name == "yield" && spansPartition:
		return ofPartition(s)
	case s.isCrashAvailability() && onlyQuorumMatters:
		// The argument kind is reads or writes, and the settings read and write are the quorum sizes.
		if quorum := strings.TrimSuffix(s.Args["kind"], "s"); s.hasSetting(quorum) {
			return form{fmt.Sprintf("at-least(SYSTEM.%s, %d, %s)", quorum, n, up), "a quorum of machines that fail independently"}
		}
		return form{fmt.Sprintf("majority(%d, %s)", n, up), "a majority of machines that fail independently"}
	case name == "messages" && faultFreePhases:
		if places.Coordinators == nil {
			n--
		}
		return form{fmt.Sprintf("2 * 2 * %d", n), "each operation has two phases"}
	case name == "stale" && skewedScript:
		return form{"normal-cdf((LOAD.script.1.at - LOAD.script.2.at) / (deviation(clocks.offset) * power(2, 0.5)))", "the later write loses when its clock is behind"}
	}
	return form{}
}

// ofPartition returns the availability as 1 minus the share of operations that cannot reach a
// quorum during the partition.
func ofPartition(s subject) form {
	var lost, all []string
	for _, name := range s.Args.Loads() {
		for _, kind := range []struct{ quorum, share string }{{"read", "load.%s.reads"}, {"write", "(1 - load.%s.reads)"}} {
			if !strings.HasPrefix(kind.quorum+"s", s.Args["kind"]) { // the measure may count only reads or only writes
				continue
			}
			rate := fmt.Sprintf("load.%s.open * "+kind.share, name, name)
			if all = append(all, rate); s.reachable(s.Load(name).Site) < s.quorum(kind.quorum) {
				lost = append(lost, rate)
			}
		}
	}
	const assumes = "operations fail only without a quorum, during one partition between sites"
	whole := "1 - " + s.partitionTime() + " / (measure.to - measure.from)"
	switch len(lost) {
	case 0:
		return form{"1", assumes}
	case len(all):
		return form{whole, assumes}
	}
	return form{whole + " * (" + strings.Join(lost, " + ") + ") / (" + strings.Join(all, " + ") + ")", assumes}
}

// partitionTime returns a formula for how long the partition overlaps the measured window.
func (s subject) partitionTime() string {
	from, to := "FAULT.at", "FAULT.at + FAULT.for"
	begins, ends := s.fault.At, s.fault.At.Add(s.fault.For)
	switch {
	case begins >= s.Window.From && ends <= s.Window.To:
		return "FAULT.for"
	case begins >= s.Window.To || ends <= s.Window.From:
		return "0s"
	case begins < s.Window.From:
		from = "measure.from"
	}
	return "(min(" + to + ", measure.to) - " + from + ")"
}

// quorum returns how many replicas of a register a read or a write waits for.
func (s subject) quorum(key string) int64 {
	if n, err := strconv.ParseInt(s.setting(key).Text, 10, 64); err == nil {
		return n
	}
	if s.setting("protocol").Text == "lww" { // last writer wins
		return 1
	}
	return s.System(s.system).Options.Places().Machines()/2 + 1
}

// reachable returns how many replicas a site can reach during the partition.
func (s subject) reachable(site string) (replicas int64) {
	side := func(site string) int {
		return slices.IndexFunc(s.fault.Target.Groups, func(g experiments.Selector) bool { return slices.Contains(strings.Split(g.String(), "+"), site) })
	}
	for _, place := range s.System(s.system).Options.Places().Replicas {
		here, there := side(site), side(place.Name)
		unaffected := here < 0 || there < 0
		if here == there || unaffected {
			replicas += place.Machines
		}
	}
	return replicas
}

// ofPrimary covers primary-standby replication: writes lost and reads made stale by replication
// lag, DNS failover time, the availability of one machine, and the failure detector.
func ofPrimary(s subject) form {
	const checks = "dns-failover(SYSTEM.route.interval, SYSTEM.route.threshold, SYSTEM.route.timeout, "
	writer := slices.IndexFunc(s.Loads, func(l experiments.Load) bool { return l.Calls == s.system && l.Open != nil && l.Reads < 1 })
	behind := ""                                                             // a formula for the mean number of writes not yet replicated
	lags := s.setting("ack").Text == "none" && s.setting("lag").Text != "0s" // asynchronous replication, with a delay
	if writer >= 0 && lags {
		behind = fmt.Sprintf("load.%[1]s.open * (1 - load.%[1]s.reads) * SYSTEM.lag", s.Loads[writer].Name)
	}
	byChecks := s.setting("route.by").Text == "checks" && s.traits.IsPlainCrash() // health checks update the DNS record
	lagsAndCrashes := behind != "" && s.traits.IsPlainCrash()
	lagsWithoutFaults := behind != "" && len(s.Faults) == 0
	switch name := s.Measure.Name; {
	case name == "lost" && lagsAndCrashes:
		return form{behind, "one crash loses the writes that were not yet shipped"}
	case name == "stale" && lagsWithoutFaults:
		return form{"1 - exp(-" + behind + ")", "reads of a single key at a standby"}
	case name == "failover" && s.Args["step"] == "reroute" && byChecks: // the step in which the DNS record changes
		return form{checks + "0s)", "a standby is promoted before the health checks fail"}
	case name == "rto" && byChecks && s.load.Open != nil: // the time from the fault until a client is served again
		return form{checks + "SYSTEM.route.ttl) + LOAD.users / LOAD.open", "health checks, half a TTL and the gap between two requests"}
	case s.isCrashAvailability() && s.System(s.system).Options.Places().Machines() == 1:
		return form{up, "one machine that fails and is repaired"}
	case s.setting("detector.kind").Text == "nfd-s" || s.setting("detector").Text == "nfd-s":
		return ofDetector(s)
	}
	return form{}
}

// ofDetector covers how often and for how long NFD-S, the failure detector of Chen, Toueg and Aguilera
// for synchronised clocks, suspects a healthy machine. Its margin is how long a heartbeat may take to arrive.
func ofDetector(s subject) form {
	margin, link := "3 * SYSTEM.heartbeat", "0, links.default"
	if s.hasSetting("detector.margin") {
		margin = "SYSTEM.detector.margin"
	} else if s.hasSetting("detector.timeout") {
		margin = "SYSTEM.detector.timeout - SYSTEM.heartbeat"
	}
	if n := s.Resolved.Get("links").Get("default"); n != nil && n.Kind == document.Map {
		link = "links.default.loss, links.default.latency"
	}
	of := "(SYSTEM.heartbeat, " + margin + ", " + link + ")"
	formulas := map[string]string{
		// The time between false suspicions, their duration, and the share of time without one.
		"mtbf mistake": "nfd-s-recurrence" + of, "mistaken ": "nfd-s-duration" + of, "accuracy ": "1 - nfd-s-duration" + of + " / nfd-s-recurrence" + of,
	}
	return form{formulas[s.Measure.Name+" "+s.Args["event"]], "one standby monitors the primary over the default link"}
}

// ofService covers a fault-free service under an open-loop workload, which either makes one call or
// is a plain queue.
func ofService(s subject) form {
	calls := s.setting("calls").Entries
	fractionalCores := s.hasSetting("cores") && strings.Contains(s.setting("cores").Text, ".")
	worksAfterCalls := s.hasSetting("service-after") // more processing time, once downstream calls have succeeded
	limitsConnections := s.hasSetting("connections")
	beyondFormulas := worksAfterCalls || limitsConnections || fractionalCores
	plainQueue := len(calls) == 0 && s.Window.Steady && s.hasSetting("service") // service: the service time
	switch {
	case len(s.Faults) > 0 || s.load.Open == nil:
	case beyondFormulas:
	case len(calls) == 1:
		return ofCall(s, calls[0].Key.Text)
	case plainQueue:
		return ofQueue(s)
	}
	return form{}
}

// ofCall covers retry amplification, and the success rate of a call with retries or a bulkhead.
func ofCall(s subject, callee string) form {
	call, fails := "calls."+callee, "systems."+callee+".errors" // errors: the share of requests that fail
	attempts := "(1 - power(" + fails + ", 1 + SYSTEM." + call + ".retry.times)) / (1 - " + fails + ")"
	assumes := "attempts fail independently"
	if s.hasSetting(call + ".budget") {
		attempts, assumes = "(1 + SYSTEM."+call+".budget.ratio)", assumes+", and the retry budget is used up"
	}
	// retry.on selects the failures that are retried, and retry.writes whether writes are.
	retriesConditionally := s.hasSetting(call+".retry.on") || s.hasSetting(call+".retry.writes") || s.hasSetting(call+".deadline")
	switch name := s.Measure.Name; {
	case retriesConditionally:
	case name == "amplification" && s.hasSetting(call+".retry"):
		return form{attempts, assumes}
	case name == "succeeded" && s.hasSetting(call+".retry"):
		return form{attempts + " * (1 - " + fails + ")", assumes}
	case name == "succeeded" && s.hasSetting(call+".bulkhead") && s.Window.Steady:
		return form{"1 - erlang-b(LOAD.open, systems." + callee + ".service, SYSTEM." + call + ".bulkhead.permits)", "only a bulkhead without a queue refuses calls"}
	}
	return form{}
}

// ofQueue picks the queueing model for the service's balancing policy and queue limit. It derives
// the other measures from that model's mean response time, mostly by Little's law.
func ofQueue(s subject) form {
	servers, singleServer := "1", true
	for _, key := range []string{"threads", "cores"} {
		if s.hasSetting(key) {
			servers, singleServer = "SYSTEM."+key, s.setting(key).Text == "1"
		}
	}
	station := "LOAD.open / SYSTEM.machines, SYSTEM.service, " + servers
	sojourn := "erlang-c(" + station + ")"
	switch balance := s.setting("balance").Text; {
	case s.System(s.system).Options.Places().Machines() == 1 || balance == "random":
	case balance == "round-robin":
		sojourn = "round-robin(LOAD.open, SYSTEM.service, SYSTEM.machines)"
	case balance == "two-choices": // the shortest of a few random queues: Mitzenmacher's supermarket model
		sojourn = "supermarket(LOAD.open, SYSTEM.service, SYSTEM.machines, SYSTEM.choices)"
	default:
		return form{}
	}
	rejected, served, assumes := "0", "LOAD.open", "Poisson arrivals from one workload, and none is rejected"
	if s.hasSetting("queue") {
		if !strings.HasPrefix(sojourn, "erlang-c") {
			return form{}
		}
		rejected, sojourn = "m-m-c-k("+station+", SYSTEM.queue)", "m-m-c-k-sojourn("+station+", SYSTEM.queue)"
		if s.setting("queue").Text == "0" { // with service times of any distribution
			rejected, sojourn = "erlang-b("+station+")", "SYSTEM.service"
		}
		served, assumes = "LOAD.open * (1 - "+rejected+")", "Poisson arrivals from one workload"
	}
	wait := "(" + sojourn + " - SYSTEM.service)"
	formulas := map[string]string{
		// number is the mean number of requests in the service, and queue that of those waiting.
		"sojourn": sojourn, "wait": wait, "number": served + " * " + sojourn, "queue": served + " * " + wait,
		"utilisation": served + " * SYSTEM.service / SYSTEM.machines / " + servers,
	}
	// waited is the share of requests that have to queue.
	switch function, _, _ := strings.Cut(sojourn, "("); {
	case function == "erlang-c" && singleServer:
		formulas["waited"] = formulas["utilisation"]
	case function == "erlang-c":
		formulas["waited"] = wait + " * (" + servers + " / SYSTEM.service - LOAD.open / SYSTEM.machines)"
	case function == "round-robin":
		formulas["waited"] = wait + " / " + sojourn
	case function == "supermarket":
		formulas["waited"] = "power(" + formulas["utilisation"] + ", SYSTEM.choices)"
	}
	isMM1 := strings.HasPrefix(sojourn, "erlang-c") && singleServer && strings.HasPrefix(s.setting("service").Text, "exponential(")
	switch percentile := strings.TrimPrefix(s.Args["percentile"], "p"); {
	case s.Measure.Name == "rejected":
		return form{rejected, "Poisson arrivals from one workload"}
	case percentile == "":
		return form{formulas[s.Measure.Name], assumes}
	case s.Measure.Name == "sojourn" && isMM1:
		return form{"-ln(1 - " + percentile + "%) * " + sojourn, "M/M/1"}
	}
	return form{}
}

// ofArray covers RAID: disk operations per request, the speed of one hard disk, and the mean time
// to data loss.
func ofArray(s subject) form {
	const (
		read  = "(5.5ms + 0.5 / 120/s + SYSTEM.block / 150MB/s)" // seek, half a rotation at 7,200 rpm, transfer
		mttdl = "mttdl(SYSTEM.level, SYSTEM.disks, FAULT.life, FAULT.repair.time) / SYSTEM.arrays"
	)
	hasShock := slices.ContainsFunc(s.Faults, func(f experiments.Fault) bool { return f.Hits != nil })
	disksFail := s.traits.Disk == faultkind.DiskFailed && s.failsAndRepairs() && !hasShock
	oneHardDisk := s.setting("disk").Text == "hdd" && s.setting("disks").Text == "1"
	seeks := oneHardDisk && s.setting("order").Text == "keys" && len(s.Faults) == 0 // keys: random access, not sequential
	healthy := len(s.Faults) == 0 || strings.HasPrefix(s.Args["when"], "before ")
	knownLevel := s.setting("level").Text != "rs" // the functions know nothing of checks and groups
	switch name := s.Measure.Name; {
	case name == "ios" && s.Args["kind"] != "" && healthy && knownLevel: // disk operations per request; kind is reads or writes
		return form{"raid-" + strings.TrimSuffix(s.Args["kind"], "s") + "(SYSTEM.level, SYSTEM.disks)", "small requests, and all disks work"}
	case name == "iops" && seeks:
		return form{"1 / " + read, "one random read at a time"}
	case name == "throughput" && seeks:
		return form{"SYSTEM.block / 1MB / " + read, "one random read at a time"}
	case !disksFail || !strings.HasPrefix(s.fault.Life.String(), "exponential("):
	case name == "count" && s.Args["event"] == "failure":
		return form{"SYSTEM.disks * SYSTEM.arrays * measure.to / (FAULT.life + FAULT.repair.time)", "no disk waits for its repair"}
	case !knownLevel:
	case s.Args["event"] != "loss" || slices.ContainsFunc(s.Closed(), func(c experiments.Closed) bool { return c.Measure == s.Text }):
	case name == "mtbf":
		return form{mttdl, "short repairs, and no unreadable sectors"}
	case name == "P": // the probability of data loss within the run
		return form{"1 - exp(-measure.to / (" + mttdl + "))", "short repairs, and no unreadable sectors"}
	}
	return form{}
}
