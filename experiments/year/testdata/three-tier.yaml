# The shop of the lesson three-tier, with rates and a weekly release.
sites: {a: 0, b: 0, c: 0}
links: {default: "lognormal(1ms, 0.3)", local: "lognormal(200us, 0.3)"}
systems:
  web: {kind: service, machines: 3, threads: 50, service: exponential(2ms), check: {interval: 1s}, calls: {db: {timeout: 300ms, retry: 2}}}
  db: {kind: primary, replicas: {b: 1, a: 1, c: 1}, ack: one}
load:
  users: {calls: web, open: 200/s, reads: 80%, keys: "zipf(1000, 1)", deadline: 1s}
faults:
  db-crash: {crash: each(db), life: exponential(30d), repair: exponential(1h), together: 2%}
  web-crash: {crash: each(web), life: exponential(60d), repair: exponential(20m)}
  power-cut: {crash: b, life: exponential(1y), repair: exponential(2h)}
  release: {kill: rolling(web), every: 7d, stagger: 1m, for: 20s}
measure: {to: 60s}
expect: [yield(users) >= 99.95%]
