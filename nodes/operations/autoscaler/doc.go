// Package autoscaler decides how many replicas a service should have, by the rules of the
// horizontal pod autoscaler of Kubernetes. It has no clock and sends nothing.
//
//	usage of the pods ──▶ recommendation ──▶ stabilisation ──▶ rate limit ──▶ min, max
//	                      ⌈n · usage/target⌉  the largest of    max(2n, 4)
//	                                          the last 5 min
//
// A pod without a metric, or one that is still starting, counts in the way that makes the change
// smaller. So the autoscaler waits for new pods before it adds more.
//
// The smallest program asks once:
//
//	a := autoscaler.New(autoscaler.Options{Min: 1, Max: 100, Target: 75, Tolerance: 0.1}, 2)
//	replicas := a.Decide(now, 2, autoscaler.Pods{Usage: []int64{900, 900}})
//
// # Glossary
//
//   - request: the CPU that is reserved for a pod. Usage is measured against it.
//   - stabilisation window: the time over which earlier recommendations hold a change back.
//   - behavior: rules for each direction. An autoscaler without them follows older ones.
//
// # Source
//
// The Kubernetes documentation, "Horizontal Pod Autoscaling", and the behaviour of
// pkg/controller/podautoscaler in kubernetes/kubernetes.
package autoscaler
