// Package discovery finds the descriptions of a system among the files of a repository, and keeps them apart.
//
//	files ─┬─ manifests and kustomizations ─┐
//	       ├─ Compose projects ─────────────┼─▶ descriptions, the best first
//	       └─ Helm charts ──────────────────┘
//
// Manifests are joined from the leaves of the tree upwards. Two entries of a directory are alternatives if their
// names tell different environments, or if they define mostly the same workloads. Otherwise they complement each
// other. Production is preferred to what names no environment, that to staging, and that to development.
// An environment that the user names comes before all.
//
// A kustomization stands for the files that it lists. Nothing is rendered: a description has the commands of
// kubectl and helm that do so. The default names of Compose files, and their order, are those of docker compose.
//
// Paths have forward slashes. The package opens no file.
package discovery
