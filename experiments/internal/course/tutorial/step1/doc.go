// Step1 keeps the values of one machine in memory. It loses them in a crash.
//
// docs/manual/protocol.md explains it.
package main
