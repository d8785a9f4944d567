// Package environments tells production from staging and the like, by the names that teams give them.
//
// An import takes one environment, because a machine in staging is no spare for production. The labels of
// traces, the paths of a repository, the profiles of Compose and the namespaces of a cluster all go by these names.
package environments
