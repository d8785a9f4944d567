// Package deployment keeps a service running as Kubernetes does. A controller decides which machine
// runs a pod of which version. A kubelet on each machine starts the process, probes it and ends it.
//
//	            ┌──────── Controller ────────┐  ready pods
//	release ───▶│ replica sets, autoscaler,  ├──────────────▶ balancers
//	drain ─────▶│ budget, node monitor       │
//	            └───┬────────────────▲───────┘
//	     assignment │                │ status
//	            ┌───▼────────────────┴───────┐
//	            │ Kubelet ── probes ─▶ pod   │  one for each Host
//	            └────────────────────────────┘
//
// Neither knows more than its messages say. A machine that has crashed keeps its ready pod until
// its heartbeats have been missing for NodeGrace. A pod that is told to end may still get requests,
// because the balancers hear of it later.
//
// With a Workload, pods share nodes with those of other controllers, and the package scheduler
// places them.
//
// The smallest program has a controller, and a kubelet beside each pod:
//
//	c := deployment.New(deployment.Options{Hosts: hosts, Replicas: 3, Surge: deployment.Quota{Value: 1}, …})
//	cluster.Add(nodes.Spec{Name: "control", Boot: func() nodes.Protocol { return c }})
//	cluster.Add(nodes.Spec{Name: "kubelet", Host: pod, Boot: func() nodes.Protocol { return c.Kubelet(0, runtime) }})
//
// # Glossary
//
//   - pod: one instance of the service, on one machine and of one version.
//   - container: one process of a pod, from a start to its end.
//   - ready: the pod passes its readiness probe, so it gets requests.
//   - available: it has been ready for MinReady.
//   - replica set: the pods of one version.
//   - surge: pods beyond the replicas, during a rollout.
//   - canary: the few pods that try a version before the others get it.
//   - disruption budget: how many pods must stay ready when machines are drained.
//
// # Sources
//
// The Kubernetes documentation on deployments, the life cycle of pods, disruptions and nodes.
// Kubernetes has neither canaries nor automatic rollback; these follow Argo Rollouts.
package deployment
