systems:
  web:
    kind: service
    machines: 1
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
faults: {wear: {crash: each(web), life: exponential(30d), repair: 1h}}
study:
  axes:
    faults.wear.life: [exponential(10d), exponential(100d)]
    faults.wear.repair: [1h, 20y]
  replications: 10
measure: {to: 1m, run: terminating, budget: 10000000, drain: 2s}
links: {default: "lognormal(1ms, 0.5)"}
