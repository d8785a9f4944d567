# Stack Overflow 30734060 asks which histories are sequentially consistent, and Coulouris et al. ask why
# reads from a backup are. Each client stays with one machine, and the standby lags.
#   readers  Those at the standby only read. They see an earlier state of one order.
#   writers  They also write, through the primary, and then miss their own writes.
#   nearest  Both replicas take writes, so two clients can each miss the other's.
sites: {A: 1, B: 1}
systems: {db: {kind: primary, ack: none, lag: 200ms, reads: any, failover: false}}
load:
  near: {calls: db, at: A, pinned: true, closed: {clients: 2, think: 50ms}, keys: uniform(2)}
  far: {like: near, at: B, reads: 100%}
measure: {to: 5s}
study:
  replications: 3
  variants:
    readers: {}
    writers: {load.far: {reads: 50%, pinned: false}}
    nearest: {systems.db: ~, systems.store: {kind: register, protocol: lww}, links.default: 200ms, links.local: 1ms, load.near.calls: store, load.far.reads: 50%}
expect:
  readers: [sequential(db), not linearizable(db), read-your-writes-causal(db), monotonic-reads-causal(db)]
  writers: [not sequential(db), not read-your-writes-causal(db)]
  nearest: [not sequential(store), read-your-writes-causal(store)]
