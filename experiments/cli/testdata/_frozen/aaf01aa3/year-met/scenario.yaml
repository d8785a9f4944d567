systems:
  web:
    kind: service
    machines: 2
    service: exponential(10ms)
    check:
      interval: 2s
      timeout: 1s
      fall: 3
      rise: 1
      probe: request
      panic: 0%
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
    users: 1
    deadline: 1s
    reads: 50%
    arrivals: poisson
faults:
  wear: {crash: each(web), life: "weibull(1.2, 3d)", repair: exponential(1h)}
measure: {to: 1m, run: terminating, budget: 10000000, drain: 2s}
links: {default: "lognormal(1ms, 0.5)"}
study: {replications: 10}
