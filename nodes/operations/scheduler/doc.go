// Package scheduler chooses the node of a pod as the default scheduler of Kubernetes does. It
// has no clock and sends nothing, and it never moves a pod.
//
//	nodes ──▶ filter: room, required anti-affinity ──▶ score: spread, then least allocated ──▶ node
//	                     │
//	                     └─ none is left: the pod is pending
//
// The smallest program is
//
//	web := scheduler.NewWorkload(pool, scheduler.Resources{Pods: 1}, scheduler.Preferred)
//	if node := web.Choose(peers, isReady, &draws); node != scheduler.Pending {
//		web.Bind(node)
//	}
//
// # Glossary
//
//   - workload: the pods of one deployment. Several workloads can share nodes.
//   - request: what a pod takes of the capacity of its node, until it has terminated.
//   - peers: the pods of the same version that are not terminating. A pod is spread among these.
//
// # Sources
//
// The plugins PodTopologySpread, with its system defaults, InterPodAffinity and NodeResourcesFit of
// kube-scheduler. That adds up their scores. Here the spread comes first. Both draw among equal nodes.
package scheduler
