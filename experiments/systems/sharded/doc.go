// Package sharded makes a store with transactions over shards a kind of system in scenarios.
//
//	systems: {db: {kind: sharded, shards: 4, replicas: 3, isolation: snapshot}}
//	load:    {users: {calls: db, open: 100/s, keys: uniform(100), asks: {transfer: 95%, audit: 5%}}}
//	faults:  {crash: {crash: db.coordinator1, at: 5s, for: 10s}}
//	expect:  [snapshot-isolation(db), bank(db), atomic-commit(db)]
//
// Checks of isolation and of the bank see only what clients were told. The other measures come
// from the protocol's ledger.
//
// Each key holds a number and the list of its writes. Reads return both, so that the checks can
// tell the order of the writes. A transfer takes 10 from its first account for each of the others.
// A read, write, compare-and-set, read-many or write-many is one operation, which is atomic at
// every level and meets no conflict. In a schedule, w1(x) without a value only appends to the list.
//
// The tests break each rule of the protocol, and a check must notice. With NINES_LONG=1 they run
// 10,000 random worlds. None may break a rule, and after healing each must commit again and have
// nothing in doubt.
package sharded
