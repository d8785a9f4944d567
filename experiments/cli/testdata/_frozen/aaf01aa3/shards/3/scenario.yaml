systems:
  web:
    kind: service
    service: "empirical(\"times.csv\", \"ms\", ms)"
    calls: {db: {timeout: 300ms, key: same}}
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
    open: {file: rates.csv, column: rate, per: 1s}
    deadline: 1s
    reads: 50%
    arrivals: poisson
    users: 100
faults: {down: {crash: db, at: 1s, for: 1s}}
measure: {to: 3s, run: terminating, budget: 10000000, drain: 2s}
study: {replications: 2, axes: {faults.down.for: [200ms, 1s]}}
expect: [linearizable(db)]
links: {default: "lognormal(1ms, 0.5)"}
files:
  times.csv: |
    request,ms
    r0,5
    r1,9
    r2,4
    r3,30
    r4,6
    r5,5
    r6,12
    r7,7
  rates.csv: |
    time,rate
    10:00:00,10
    10:00:01,20
    10:00:02,5
