// Package systems is the list of the kinds of systems that scenarios may ask for.
// Each has a folder of its own, with all that makes a protocol of nodes a kind of
// system:
//
//	nodes/replication/primary/     the protocol: messages and timers in, messages out
//	experiments/systems/primary/   options, events, measures, lessons, references, tests
//	experiments/systems/systems.go one line in the list of Builtin
//
// Nothing else knows a protocol by name. A program of your own can have kinds of
// its own: Store and StoreWith make one of a protocol that serves registers. In a
// clone of nines, nines init --system writes such a pair of folders.
package systems
