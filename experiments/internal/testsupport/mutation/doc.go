// Package mutation lets the tests of a kind show that each rule of its protocol is needed. A rule
// comes with the smallest scenario that is clean with it, and shows harm without it. Deliberate
// bugs are no branches in a protocol: they are changes of its source, which only a test compiles.
//
//	func TestRules(t *testing.T)   { mutation.Check(t, systems.Builtin(), rules) }
//	func TestMutants(t *testing.T) { mutation.Compile(t, "../../../nodes/storage/hdfs", rules) }
//
// [Choose] makes the random worlds in which the unbroken protocol is then tried.
package mutation
