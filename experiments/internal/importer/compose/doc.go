// Package compose reads Docker Compose files and turns their services into workloads.
//
//	each file ──interpolate──▶ long forms ──include, extends──▶ merge ──profiles──▶ Project ──▶ workloads
//
// # Why not compose-go
//
// Its loader (v2.16.2) opens the files of include and env_file through package os, so it can neither be confined
// to the given paths nor read files dropped into a browser. The tests compare this reader with it, on fixed and
// on generated projects.
//
// A repository lacks some of what a running host has, so these differences are intended:
//
//   - The environment of the process is not read. An unset variable without a default is [workload.Unknown], not
//     empty, and ${NAME:?} is a note. PWD is the project's directory.
//   - If no profile is chosen, the production profile is active, or else one that the application needs to run.
//   - A missing env file is replaced by .env.production or by an example file. Invalid lines are skipped.
//   - An env_file, include or extends that cannot be read becomes a missing call. If such a file or a .env
//     exists, a note says why it was not read.
//   - Keys that the import does not use are not checked. Numbers stay as they are written.
//   - File format 1, which has no services key, is read too.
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
