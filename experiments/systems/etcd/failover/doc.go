// Failover measures how long a real etcd cluster takes to replace a leader
// that died. `nines validate etcd` holds the simulation against its output.
//
//	sudo apt-get install etcd-server
//	go run ./experiments/systems/etcd/failover -kills 300 > failover.csv
//
// It starts three servers on the loopback interface, with their data in a
// temporary folder. It kills the leader of the idle cluster with SIGKILL,
// because SIGTERM would let the leader hand over first. Then it starts that
// server again. Both happen after a random pause, so that they meet the
// servers' timers at every phase. A kill takes about three seconds.
//
// Standard output gets one row for each kill:
//
//	kill           its number, from 0
//	leaderless_ms  until a survivor logs that it leads
//	unwritable_ms  until a survivor acknowledges a write; one is sent every 10 ms
//	terms          by how much the term grew; more than 1 if an election failed
//	campaign_ms    until a survivor logs that its election time-out has fired
//
// Standard error gets the version and the settings. Keep them with the data.
// On a busy machine, set TMPDIR=/dev/shm and run it with chrt -r 1.
package main
