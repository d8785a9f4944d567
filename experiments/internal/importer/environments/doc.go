// Package environments recognizes production, staging and other environments by their conventional names.
//
// An import uses one environment, because a machine in staging adds no redundancy to production. The same
// names are applied to trace labels, repository paths, Compose profiles and Kubernetes namespaces.
package environments
