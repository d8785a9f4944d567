package steer

import (
	"slices"
	"strings"
)

// labels name values in words, by their paths. Each * stands for a name, in the order of the path.
var labels = map[string]string{
	"sites.*":               "Machines at site *",
	"links.default":         "Network delay",
	"links.default.latency": "Network delay",
	"links.default.loss":    "Message loss",
	"faults.*.life":         "Time to failure of fault *",
	"faults.*.repair":       "Repair time of fault *",
	"faults.*.for":          "Duration of fault *",

	"load.*.open":           "Request rate of *",
	"load.*.closed.clients": "Clients of *",
	"load.*.reads":          "Share of reads of *",
	"load.*.deadline":       "Deadline of *",
	"load.*.timeout":        "Timeout of *",
	"load.*.retry":          "Retries of *",
	"load.*.breaker":        "Circuit breaker of *",
	"load.*.read-level":     "Read consistency level of *",
	"load.*.write-level":    "Write consistency level of *",

	"systems.*.machines":               "Machines of *",
	"systems.*.machines.*":             "Machines of * at *",
	"systems.*.replicas":               "Replicas of *",
	"systems.*.replicas.*":             "Replicas of * at *",
	"systems.*.erasure.data":           "Data fragments of *",
	"systems.*.erasure.parity":         "Parity fragments of *",
	"systems.*.copies":                 "Replication factor of *",
	"systems.*.disks":                  "Disks per machine of *",
	"systems.*.spares":                 "Spare disks of *",
	"systems.*.threads":                "Threads per machine of *",
	"systems.*.service":                "Service time of *",
	"systems.*.protocol":               "Protocol of *",
	"systems.*.read":                   "Read quorum of *",
	"systems.*.write":                  "Write quorum of *",
	"systems.*.quorum-timeout":         "Quorum timeout of *",
	"systems.*.replica-timeout":        "Replica timeout of *",
	"systems.*.hints":                  "Hinted handoff of *",
	"systems.*.repair":                 "Read repair of *",
	"systems.*.anti-entropy":           "Anti-entropy interval of *",
	"systems.*.send":                   "Replication messages of *",
	"systems.*.heartbeat":              "Heartbeat interval of *",
	"systems.*.lease":                  "Lease of *",
	"systems.*.timeout":                "Timeout of *",
	"systems.*.detector.kind":          "Failure detector of *",
	"systems.*.detector.timeout":       "Detector timeout of *",
	"systems.*.check.interval":         "Health check interval of *",
	"systems.*.check.timeout":          "Health check timeout of *",
	"systems.*.check.fall":             "Unhealthy threshold of *",
	"systems.*.route.interval":         "Health check interval of *",
	"systems.*.route.ttl":              "DNS time to live of *",
	"systems.*.calls.*.timeout":        "Timeout of calls from * to *",
	"systems.*.steps.*.timeout":        "Timeout of calls from * to *",
	"systems.*.steps.*.retry":          "Retries of calls from * to *",
	"systems.*.undo":                   "Compensation policy of *",
	"systems.*.election":               "Election timeout of *",
	"systems.*.recovery":               "Recovery interval of *",
	"systems.*.delay":                  "Free slots that * may decline",
	"systems.*.ttl":                    "Time to live of *",
	"systems.*.purge":                  "Purging of *",
	"systems.*.stale-if-error":         "Stale-if-error window of *",
	"systems.*.stale-while-revalidate": "Background refresh window of *",
	"systems.*.escrow":                 "Escrow of *",
	"systems.*.balance":                "Balancing policy of *",
	"systems.*.eject":                  "Outlier ejection of *",
	"systems.*.route.timeout":          "Health check timeout of *",
	"systems.*.route.threshold":        "Unhealthy threshold of *",
	"systems.*.check-quorum":           "Quorum check of *",
	"systems.*.level":                  "RAID level of *",
	"systems.*.rebuild":                "Rebuild share of *",
	"systems.*.recheck":                "Recheck interval of *",
}

// label names the value at a path. One without words of its own is called by its keys.
func label(path string) string {
	keys := steps(path)
	for _, places := range [][]int{{}, {1}, {1, 3}} {
		pattern := slices.Clone(keys)
		for _, i := range places {
			if i < len(keys) {
				pattern[i] = "*"
			}
		}
		if words, ok := labels[strings.Join(pattern, ".")]; ok {
			for _, i := range places {
				words = strings.Replace(words, "*", keys[i], 1)
			}
			return words
		}
	}
	if len(keys) > 2 {
		return "Setting " + strings.Join(keys[2:], ".") + " of " + keys[1]
	}
	return "Setting " + path
}
