// Package discovery finds the ways in which a repository deploys its system, and ranks them. Each way, such as
// the production manifests or a developer's Compose project, is a [Description].
//
//	files ─┬─ manifests and kustomizations ─┐
//	       ├─ Compose projects ─────────────┼─▶ descriptions, the best first
//	       └─ Helm charts ──────────────────┘
//
// Manifests are joined from the leaves of the tree upwards. Two entries of a directory are alternatives if their
// names indicate different environments, or if they define mostly the same workloads. Otherwise they complement
// each other. The order of preference is: the environment that the user names, production, files without an
// environment, staging, development.
//
// A kustomization represents the files that it lists. Nothing is rendered: a description only holds the kubectl
// and helm commands for the user to run. Default Compose file names and their order follow docker compose.
//
// Paths have forward slashes. The package opens no file.
package discovery
