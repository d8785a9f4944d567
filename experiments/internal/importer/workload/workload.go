package workload

import "nines/experiments/document"

// Workload is what manifests or Compose files tell of one system. Deployments that one Service selects are one workload.
type Workload struct {
	Name      string   // unique in the set; that of its Service if deployments share one, or only add a version to its name
	Namespace string   // "" if the manifests name none
	Aliases   []string // further names that traces may have for it, best first: OTEL_SERVICE_NAME, Services, the label app
	Program
	Machines int64 // at least 1
	// Zones tells that its pods are spread over zones. ZoneNames has those that the manifests name.
	Zones     bool
	ZoneNames []string
	Pool      *Pool // the machines that it shares with others; nil if each replica has one of its own
	// Failover tells that the files show who promotes a replica of a store, such as an operator.
	Failover bool
	Exposed  bool // requests reach it from outside the cluster
	// Keys are its keys in a scenario, apart from kind, machines and calls.
	Keys []document.Entry
	// Policy has the keys of each call to it, such as timeout and retry.
	Policy []document.Entry
	// Gateway has the same for requests from outside the cluster.
	Gateway []document.Entry
	// Guesses say in a few words why a value is a guess, by its dotted path within Keys.
	Guesses      map[string]string
	Calls        []string // the names of the workloads that its variables and arguments mention, sorted; they may form circles
	DependsOn    []string // the workloads for which it waits when it starts
	Outside      []OutsideStore
	MissingCalls []MissingCall // sorted by name
	Sentinels    int64         // that run beside the servers of Redis

	Replication Replication
	Settings    Settings `json:"-"` // all that it has followed
	IsAbsorbed  bool     // it is the controllers of a Kafka, whose Replication counts them

	// These are only of manifests.
	Operated      bool // an operator's resource describes all of it
	Egress        Egress
	BindsChannels bool // it speaks gRPC, and its Service balances only connections

	Image     string // or what it is built from
	Published bool   // it has a port on the host of Compose, which may be only for debugging

	knowsOwnAddress bool
	knowsSentinels  bool
	isAddressed     bool   // another has its address, and does not only wait for its start
	spokenTo        *store // whose protocol its callers speak
}

// Egress is how the calls of a workload reach their callees.
type Egress int

const (
	ThroughIstio     Egress = iota // under the Policy of each callee; also if it is not known
	ThroughOtherMesh               // which balances each request
	Direct
)

// Pool is a group of nodes, or the host of a Compose project. Its workloads share one value.
type Pool struct {
	Name     string // a wish, which yields to the name of a system
	Machines int64
	Guess    string           // why Machines is a guess; "" if the files tell it
	Zones    map[string]int64 // its machines in each zone; nil if the files do not tell
	Spread   bool             // some of its pods keep apart, so it is taken to span the zones that they may use
}

// IsDatabase tells a program that keeps an application's records from a cache, an index and a broker.
func (p Program) IsDatabase() bool { return p.Product != "" && someDatabase.couldBe(p) }
