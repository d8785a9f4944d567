// Package hdfs makes the file system of nodes/storage/hdfs a kind of system, and brings the
// fault that decommissions its DataNodes.
//
//	sites:   {rack: {racks: 3, machines: 10}}
//	links:   {card: 125MB/s, uplink: 250MB/s}
//	systems: {fs: {kind: hdfs, files: 100, size: 1GB}}
//	faults:  {rack: {crash: rack3, at: 1m}}
//	measure: {to: 1h, report: ["replication-time(fs, rack)", lost(fs)]}
//
// A service with on: fs.datanode reads the copy on its own machine, and writes the first one
// there. The fault full-disk acts like a smaller capacity. A corrupt replica is kept until there
// are enough good ones. Placement, repair and the time of transfers do not depend on fidelity.
//
// A text is converted to UTF-8 with LF line ends before it is stored.
//
// With NINES_LONG=1 the tests run 10,000 random worlds with real bytes, which must have no wrong
// read, and full replication after healing. They also break 18 rules of HDFS in turn, and the harm
// must show.
package hdfs
