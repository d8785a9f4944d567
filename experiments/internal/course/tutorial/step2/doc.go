// Step2 keeps values on the disk, and sends each write to the other machines without waiting
// for them. A read can miss a write that has ended.
//
// docs/manual/protocol.md explains it.
package main
