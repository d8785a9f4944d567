package manifests

import "nines/experiments/document"

// Workload is what the manifests tell of one system. Deployments that one Service selects are one workload.
type Workload struct {
	Name      string   // unique in the set; that of its Service if deployments share one, or only add a version to its name
	Namespace string   // "" if the manifests name none
	Aliases   []string // further names that traces may have for it, best first: OTEL_SERVICE_NAME, Services, the label app
	Product   string   // the kind of nines that its image is, such as postgres; "" for a service
	Machines  int64    // at least 1
	// Zones tells that its pods are spread over zones. ZoneNames has those that the manifests name.
	Zones     bool
	ZoneNames []string
	Exposed   bool // requests reach it from outside the cluster
	// Keys are its keys in a scenario, apart from kind, machines and calls. A product has none.
	Keys []document.Entry
	// Policy has the keys of each call to it, such as timeout and retry.
	Policy []document.Entry
	// Gateway has the same for requests from outside the cluster.
	Gateway []document.Entry
	// Guesses say in a few words why a value is a guess, by its dotted path within Keys.
	Guesses map[string]string
	Calls   []string // the names of the workloads that its variables and arguments mention, sorted; they may form circles
	// MissingCalls are the names of the variables with an address that leads to no workload, sorted.
	// Their values may be secret.
	MissingCalls []string
}
