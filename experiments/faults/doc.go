// Package faults is what can go wrong in a scenario: partitions and bad links,
// crashes, pauses, slow machines and wrong clocks, disks that rot, and the
// components of systems that wear out.
//
//	faults: {cut: {partition: [A, B], at: 10s, for: 20s}}
//	                   │                 └── when: the schedule, which experiments keeps
//	                   └── what: a kind of this package, with its parameters
//
// A fault is a struct with its parameters and a method Strike, which lets it
// happen to the machines that it hits and returns what ends it. Where episodes
// overlap, experiments.Machine adds them up. A program appends faults of its own
// to the Registry in the same way.
//
// Each fault here also declares its Traits: what it does to processes, disks and links,
// and how a trace tells it. Other packages ask for those, and never for its name.
//
// # Tactics
//
// A monkey strikes at random. With tactics it follows the protocol of one system instead:
//
//	messages ──▶ watch ──▶ steps ──▶ chase   stops each new leader, and lets the previous one back
//	                             ──▶ hold    keeps a message until a later round
//	                             ──▶ bounce  restarts a machine that has just sent something
//
// They know who sends which kind of message to whom, and whether a disk is busy. They know no kind
// of system or message by name. Their odds only decide how soon a bug is found; the planted bugs of
// package hunt measure that.
//
// # Glossary
//
//   - grey failure: a part that is up for its monitor and useless to its users.
//   - amnesia: a crash that takes the disk along.
//   - latent error: a sector that cannot be read, which nobody knows yet.
package faults
