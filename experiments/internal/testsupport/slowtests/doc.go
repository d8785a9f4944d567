// Command slowtests prints "PACKAGE TEST" for each test that .ci/long has to run. It must be
// started at the root of the module.
//
// These are the tests that can tell the long tier from the middle tier. Any other would only repeat
// what .ci/run did. They are found in the source, so no list of them can go out of date: a test
// counts if it reads the variable of the long tier, or uses a name that leads to that.
//
// With NINES_KINDS it prints only those in the packages of these kinds and of their protocols,
// and those elsewhere that select their cases with the package focus.
package main
