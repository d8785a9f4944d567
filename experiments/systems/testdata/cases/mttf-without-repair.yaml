# The textbook's structures of machines that are never repaired. Each lasts 100 hours on average.
#   series     both of two are needed       1/2 of that
#   parallel   one of two is enough         3/2
#   tmr        two of three are needed      5/6 (triple modular redundancy)
#   weibull    one machine that wears out   100 h · Γ(1 + 1/2), with the median 100 h · √ln 2
systems:
  db: {kind: register, replicas: 3}
load:
  probe: {calls: db, open: 1/h, users: 1, arrivals: constant}
faults:
  wear: {crash: each(db), life: exponential(100h)}
measure: {to: 700h}
study:
  replications: 400
  variants:
    tmr: {}
    series: {systems.db.replicas: 2}
    parallel: {systems.db: ~, systems.web: {kind: service, machines: 2, service: 1ms}, load.probe.calls: web, faults.wear.crash: each(web)}
    weibull: {systems.db.replicas: 1, faults.wear.life: "weibull(2, 100h)"}
expect:
  tmr: [time-to-outage(probe) = 83.3h ± 13h, "time-to-outage(probe, p50) = 69.3h ± 17h", mtbf(probe) = 83.3h ± 17h]
  series: [time-to-outage(probe) = 50h ± 11h]
  parallel: [time-to-outage(probe) = 150h ± 24h]
  weibull: [time-to-outage(probe) = 88.6h ± 10h, "time-to-outage(probe, p50) = 83.3h ± 13h"]
