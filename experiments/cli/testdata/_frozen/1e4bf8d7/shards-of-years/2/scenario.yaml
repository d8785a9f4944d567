systems:
  db:
    kind: raft
    replicas: 3
    election: uniform(150ms, 300ms)
    heartbeat: 50ms
    pre-vote: true
    check-quorum: true
    reads: index
    batch: 256
    linger: 0s
    pipeline: 256
    snapshots: 10000
    deduplicate: 0
    disk: 100us
    defect: none
  web:
    kind: service
    machines: 1
    calls: {db: {key: same}}
    order: fifo
    errors: 0%
    cancel: false
    parallel: false
    balance: round-robin
    choices: 2
load:
  users:
    calls: web
    open: 5/s
    deadline: 1s
    reads: 50%
    arrivals: poisson
    users: 100
faults:
  wear: {crash: each(db), life: exponential(90d), repair: exponential(1h)}
measure: {to: 20s, run: terminating, budget: 10000000, drain: 2s}
study: {axes: {systems.db.replicas: [1, 3]}, replications: 10}
links: {default: "lognormal(1ms, 0.5)"}
