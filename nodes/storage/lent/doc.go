// Package lent stores files on devices that strangers lend, after Storj and Tahoe-LAFS.
//
//	client ── where? ──▶ broker ◀── check-ins ──── device
//	   │                   │ ────── audits ──────▶ device
//	   │                   └─────── repairs ◀────▶ device
//	   └──────────────── pieces ◀────────────────▶ device
//
// A file is encoded into pieces, of which any few suffice. Each piece goes to another owner.
// The broker lists who has which piece, and the hash that it must have. No device is trusted:
// it may be switched off, leave for good, or claim to have what it has thrown away.
//
// The broker cannot tell a night's sleep from a departure, so the pieces of an absent device
// count until a grace period is over. When too few pieces of a file count, the broker reads
// enough of them, checks their hashes, and writes the missing ones to other devices. It also
// asks each device for a random piece now and then, and disqualifies one that fails too often.
//
// The broker acts only on what it hears. What is true is kept by an observer, which the protocol
// never reads: see [History].
//
// # Size
//
// The time of all bytes is simulated by streams. In a small system each piece also has real
// bytes on a virtual disk. In a large one a number stands for them, which a cheat can garble
// in the same way.
//
// # The smallest program
//
// [New] makes a cluster, whose methods boot the machines. [Cluster.Open] tells it which they
// are, and [Cluster.Dial] makes a client. Devices sleep and leave when their nodes crash and
// lose their disks. See the example.
//
// # Glossary
//
//   - broker: the one trusted machine; Storj calls it a satellite
//   - member: a device from its arrival to its departure. A device with a new disk is a new
//     member, and the broker does not learn from that what became of the old one
//   - ticket: the number under which a device keeps a piece; it is never used twice
//   - present: a member that has checked in on time, and has not said goodbye
//   - written off: a member whose grace period is over; its pieces count again if it returns
//   - to strike: to take a piece off the broker's list
//   - score: the share of its recent audits that a member has passed
//
// # Sources
//
// Storj Labs, Storj: A Decentralized Cloud Storage Network Framework (version 3, 2018), and
// the packages audit, reputation and repair of its satellite. Z. Wilcox-O'Hearn and B. Warner,
// Tahoe: The Least-Authority Filesystem (StorageSS 2008).
package lent
