// Package compose reads the files of Docker Compose, and makes workloads of their services.
//
//	each file ──interpolate──▶ long forms ──include, extends──▶ merge ──profiles──▶ Project ──▶ workloads
//
// # Why not compose-go
//
// Its loader adds 1.0 MB to a gzipped js/wasm program that already reads YAML and JSON (v2.16.2), which
// would break the lab's limit of 9 MB. It also opens the files of include and env_file through package os,
// so it can neither be kept within the given paths nor read what was dropped on a page. The tests hold this
// reader against it, on written and on generated projects.
//
// A repository lacks some of what a running host has, so these differences are intended:
//
//   - The environment of the process is not read. An unset variable without a default is [workload.Unknown], not
//     empty, and ${NAME:?} is a note. PWD is the project's directory.
//   - If no profile is chosen, that of production is active, or else one without which no application would run.
//   - .env.production, or else an example, stands in for an absent file. Invalid lines of either are skipped.
//   - An env_file, include or extends that cannot be read becomes a missing call.
//   - Keys that the import does not use are not checked. Numbers stay as they are written.
//   - The first format, without the key services, is read too.
//
// # Hosts and restarts
//
// All containers share one host. A project with deploy.placement or the global mode is a Swarm stack, and gets
// the fewest nodes that its placement allows. A restart policy becomes the key supervisor.
//
// The times follow the restart manager, the health checks and the Swarm executor of github.com/moby/moby, and
// the defaults and the dispatcher of github.com/moby/swarmkit.
//
// # Limits
//
//	a file                                               16 MiB
//	nesting of YAML, variables, includes and extends     200 levels
//	a project with all of these written out, in memory   256 MiB
//	services, with those that do not run                 5,000
//	a mounted file that is searched for addresses        128 KiB, and 32 to a directory
//
// Errors give the file and the line, and quote no value.
package compose
