// Package focus limits slow tests to the kinds in the variable NINES_KINDS, which
// .ci/long --kind sets. Without the variable it skips nothing.
//
// A test that goes through many scenarios gives each a subtest, and calls this package there.
// That is all it takes for .ci/long --kind to run the test: see the command slowtests.
package focus
