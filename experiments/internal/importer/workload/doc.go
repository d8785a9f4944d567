// Package workload holds what the readers of manifests and of Compose files have in common.
package workload
