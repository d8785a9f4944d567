// Package hdfs is a file system over many machines, after the Hadoop Distributed File System.
//
//	                  controller ── coordinator ── controller
//	                      │                            │
//	client ── where? ─▶ NameNode ── JournalNodes ── NameNode (standby)
//	   │                  ▲ heartbeats and reports up, orders down
//	   └─ bytes ─▶ DataNode ─▶ DataNode ─▶ DataNode
//
// A file is cut into blocks. Each block has several copies on DataNodes, or is a stripe of
// erasure-coded pieces. The NameNode knows which blocks a file has, from its edit log, and
// where they are, from what the DataNodes report. When a block has too few replicas, it orders
// a DataNode to make more, the most endangered blocks first.
//
// A stripe is filled in cells of 1 MiB. A block with fewer cells than the code has data pieces
// stores only that many, and all the parity.
//
// A write creates a file and renames it to its key when the last block is stored, so each key
// is a register.
//
// # Size
//
// A run begins with an image: a flat array that says where the first files lie. DataNodes and
// NameNodes keep only how they differ from it, so a block that nothing happens to costs two
// bytes for each replica. The time of all bytes is simulated by streams. In a small cluster
// replicas also have real bytes on virtual disks, with checksums.
//
// # The smallest program
//
// [New] makes a cluster, whose methods boot the machines. [Cluster.Open] tells it which
// they are, and [Cluster.Dial] makes a client. See the example.
//
// # Glossary
//
//   - replica: a copy of a block, or one piece of an erasure-coded block
//   - local code: one whose data pieces form groups, each with a parity of its own, so that a
//     single lost piece is computed from its group alone
//   - copyset: a group of DataNodes that hold all replicas of the same blocks
//   - generation stamp: a number that grows when a write pipeline is rebuilt; a replica with
//     an older one may be incomplete
//   - edit: a change of the namespace, numbered by its txid
//   - segment: a part of the edit log; a roll begins the next
//   - epoch: a number that each new active NameNode raises; older ones are refused
//   - safe mode: a NameNode that has restarted changes nothing until most blocks are reported
//   - to fence: to make sure that the NameNode that was active is no longer
//
// # Sources
//
// K. Shvachko, H. Kuang, S. Radia and R. Chansler, The Hadoop Distributed File System (MSST
// 2010). The rules and defaults are those of Hadoop 3.3.1: BlockManager, DataStreamer, the
// quorum journal manager and ZKFailoverController. Local codes, which Hadoop lacks, follow
// C. Huang et al., Erasure Coding in Windows Azure Storage (ATC 2012). Copysets follow A. Cidon et
// al., Copysets: Reducing the Frequency of Data Loss in Cloud Storage (ATC 2013), with one
// permutation.
package hdfs
