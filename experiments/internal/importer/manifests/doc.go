// Package manifests reads the manifests of Kubernetes and Istio, and says what they tell of
// each system in the keys of a scenario.
//
// # The idea
//
// Objects refer to each other by names and labels, across files and in any order. So a [Set]
// only collects them, and joins them when all have been read:
//
//	files ──Read──▶ objects ──Workloads──▶ Deployments, joined by their Services
//	                                         ├─ autoscalers, budgets  ─▶ Keys
//	                                         ├─ selectors, affinity   ─▶ Pool
//	                                         ├─ Istio's rules         ─▶ Keys, Policy
//	                                         └─ variables, arguments  ─▶ Calls
//
// A key is written only if it differs from the default of nines. A value beyond the range of
// its key becomes the nearest one within. That gets a note, and so does a setting that bears on
// availability and has no key.
//
// An object that names no namespace fits every namespace, because that is chosen when it is applied.
//
// # Operators
//
// A translator turns a custom resource into the pods, Services and Secrets that its operator would
// make. It takes a wrong value as not given. Any other resource that may be a store or a workload
// becomes a missing call.
//
// # Nodes
//
// Workloads that select the same nodes share a pool. Pools whose nodes overlap count as separate. A
// workload that says nothing of nodes has a machine for each pod, unless the set has Node objects.
//
// # Privacy
//
// Of a Secret only its name and the names of its keys are read. Variables, arguments and ConfigMaps
// are searched for addresses and for a store's number of copies. Nothing else of their values leaves
// the package. Errors name a file and a line, and quote nothing.
//
// # Sources
//
// The API reference of Kubernetes (https://kubernetes.io/docs/reference/kubernetes-api/), and
// Istio's translation of its rules for Envoy: cluster_traffic_policy.go and route/retry/retry.go
// in https://github.com/istio/istio/tree/master/pilot/pkg/networking/core.
package manifests
