// Package plainrun keeps on disk what the differential tests learn from long plain runs. The
// variable NINES_PLAIN_RUNS names the folder, and .ci/long sets it. Without it nothing is kept.
//
// A result is valid while the digest of its run stays, but only the whole run tells that digest.
// The digest of its beginning is no substitute, because it misses a change to code that first
// runs after hours. So the key has all that the run is a function of:
//
//   - the scenario, the seed, and the test file that evaluates the run;
//   - the sources of the core, of the scenario's kinds and faults, and of all that these import;
//   - the versions of Go and of other modules.
//
// The digest of the beginning is added, for changes that are in no file, such as go test -overlay.
//
// A change to year, to spof or to an unrelated kind thus keeps a result.
package plainrun
