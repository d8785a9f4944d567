// Package register makes the replicated registers of nodes/replication/register
// a kind of system: a key–value store whose protocol, quorums and disks a
// scenario chooses.
//
//	systems: {store: {kind: register, protocol: lww, read: 1, write: 3}}
//
// Its Codec speaks for every store that serves the same messages.
package register
