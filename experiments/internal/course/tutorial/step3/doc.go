// Step3 gives values versions, and reads and writes at majorities. Of two reads during one
// write, the first can return the new value and the second the old one.
//
// docs/manual/protocol.md explains it.
package main
