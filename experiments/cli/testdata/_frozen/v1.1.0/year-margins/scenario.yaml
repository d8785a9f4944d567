systems:
  web:
    kind: service
    calls: {db: {key: same}}
    machines: 1
    order: fifo
    errors: 0%
    cancel: false
    parallel: false
    balance: round-robin
    choices: 2
  db:
    kind: register
    replicas: 3
    protocol: abd
    ties: operation
    sync: true
    quorum-timeout: 500ms
    disk: 100us
load:
  users:
    calls: web
    open: 20/s
    keys: uniform(5)
    deadline: 1s
    reads: 50%
    arrivals: poisson
    users: 100
faults:
  wear: {crash: each(db), life: exponential(90d), repair: 20m, assumed: true}
  reboot: {crash: web, life: exponential(180d), repair: 1m, assumed: true}
measure: {to: 1m, run: terminating, budget: 10000000, drain: 2s}
links: {default: "lognormal(1ms, 0.5)"}
study: {replications: 10}
