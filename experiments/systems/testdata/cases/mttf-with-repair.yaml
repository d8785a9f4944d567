# The textbook's Markov models of machines that fail every 1,000 s (λ) and are repaired in 500 s (μ).
#   pair   one of two is enough       (3λ + μ) / 2λ² = 2,500 s
#   tmr    two of three are needed    (5λ + μ) / 6λ² = 1,167 s
# The probe misses the outages that are shorter than three of its requests, about one in forty.
systems:
  db: {kind: register, replicas: 3}
load:
  probe: {calls: db, open: 30/m, users: 1, arrivals: constant}
faults:
  wear: {crash: each(db), mttf: 1000s, mttr: 500s}
measure: {to: 5000s}
study:
  replications: 200
  variants:
    tmr: {}
    pair: {systems.db: ~, systems.web: {kind: service, machines: 2, service: 1ms}, load.probe.calls: web, faults.wear.crash: each(web), measure.to: 10000s}
expect:
  tmr: [time-to-outage(probe) = 1167s ± 400s]
  pair: [time-to-outage(probe) = 2500s ± 900s]
