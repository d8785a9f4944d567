// Step4 lets a read write back what it found. This is the linearizable register of Attiya,
// Bar-Noy and Dolev (JACM 42, 1995), for many writers and with a disk.
//
// docs/manual/protocol.md explains it.
package main
