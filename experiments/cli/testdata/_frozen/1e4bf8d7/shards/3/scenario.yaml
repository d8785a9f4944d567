sites: {A: 3}
systems:
  web:
    kind: service
    service: exponential(5ms)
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
    open: 20/s
    deadline: 1s
    reads: 50%
    arrivals: poisson
    users: 100
faults: {down: {crash: web.A1, at: 1s, for: 1s}}
measure: {to: 3s, run: terminating, budget: 10000000, drain: 2s}
study: {axes: {load.users.open: [10/s, 20/s]}, replications: 3}
links: {default: "lognormal(1ms, 0.5)"}
