title: When alerts on burn rates fire and clear
lesson: |
  A fault fails a share e of the requests, after a clean past. An alert has the threshold
  θ = burn rate · (1 − SLO), a long window L and a short window S. It fires after L·θ/e, or
  never if e ≤ θ. It clears S·(1 − θ/e) after the end of the fault. The windows and rates are those of
  kubernetes-mixin, which follows chapter 5 of The Site Reliability Workbook.

  Requests come evenly, and only those of one endpoint need the database. The tolerance is
  one scrape, one evaluation, and the time between two failed requests.
systems:
  db: {kind: service}
  web: {kind: service, endpoints: {stored: {calls: {db: {}}}, static: {}}}
  prometheus:
    kind: monitor
    scrape-interval: 15s
    evaluation-interval: 30s
    alerts:
      hour: {of: web, slo: 99.9%, burn-rate: 14.4, window: 1h}
      six-hours: {of: web, slo: 99.9%, burn-rate: 6, window: 6h}
      day: {of: web, slo: 99.9%, burn-rate: 3, window: 1d}
      three-days: {of: web, slo: 99.9%, burn-rate: 1, window: 3d}
load:
  hit: {calls: web, open: 1/s, arrivals: constant, users: 1, asks: {stored: 100%}}
  others: {calls: web, open: 1/s, arrivals: constant, users: 1, asks: {static: 100%}}
faults: {outage: {kill: db, at: 10m, for: 40m}}
measure: {to: 82m, report: []}
study:
  variants:
    all: {load.hit.open: 1/s, load.others: ~, faults.outage.for: 40m, measure.to: 82m}
    tenth: {load.hit.open: 0.2/s, load.others.open: 1.8/s, faults.outage.for: 50m, measure.to: 92m}
    hundredth: {load.hit.open: 0.01/s, load.others.open: 0.99/s, faults.outage.for: 8h, measure.to: 8h30m}
    trace: {load.hit.open: 0.001/s, load.others.open: 0.499/s, faults.outage.for: 38h, measure.to: 38h15m}
  replications: 10
reference:
  - {variants: all, measure: "time-to-fire(prometheus, outage, hour)", expected: 52s, tolerance: 46s, source: L·θ/e, origin: closed-form}
  - {variants: all, measure: "time-to-clear(prometheus, outage, hour)", expected: 296s, tolerance: 46s, source: S·(1 − θ/e), origin: closed-form}
  - {variants: all, measure: "time-to-fire(prometheus, outage, six-hours)", expected: 130s, tolerance: 46s, source: L·θ/e, origin: closed-form}
  - {variants: all, measure: "time-to-clear(prometheus, outage, six-hours)", expected: 1789s, tolerance: 46s, source: S·(1 − θ/e), origin: closed-form}
  - {variants: all, measure: "time-to-fire(prometheus, outage, day)", expected: 259s, tolerance: 46s, source: L·θ/e, origin: closed-form}
  - {variants: all, measure: "time-to-fire(prometheus, outage, three-days)", expected: 259s, tolerance: 46s, source: L·θ/e, origin: closed-form}
  - {variants: tenth, measure: "time-to-fire(prometheus, outage, hour)", expected: 518s, tolerance: 50s, source: L·θ/e, origin: closed-form}
  - {variants: tenth, measure: "time-to-clear(prometheus, outage, hour)", expected: 257s, tolerance: 50s, source: S·(1 − θ/e), origin: closed-form}
  - {variants: tenth, measure: "time-to-fire(prometheus, outage, six-hours)", expected: 1296s, tolerance: 50s, source: L·θ/e, origin: closed-form}
  - {variants: tenth, measure: "time-to-clear(prometheus, outage, six-hours)", expected: 1692s, tolerance: 50s, source: S·(1 − θ/e), origin: closed-form}
  - {variants: tenth, measure: "time-to-fire(prometheus, outage, day)", expected: 2592s, tolerance: 50s, source: L·θ/e, origin: closed-form}
  - {variants: tenth, measure: "time-to-fire(prometheus, outage, three-days)", expected: 2592s, tolerance: 50s, source: L·θ/e, origin: closed-form}
  - {variants: hundredth, measure: "paged(prometheus, outage, hour)", expected: 0%, tolerance: 1%, source: "never, because e ≤ θ", origin: closed-form}
  - {variants: hundredth, measure: "time-to-fire(prometheus, outage, six-hours)", expected: 12960s, tolerance: 145s, source: L·θ/e, origin: closed-form}
  - {variants: hundredth, measure: "time-to-clear(prometheus, outage, six-hours)", expected: 720s, tolerance: 145s, source: S·(1 − θ/e), origin: closed-form}
  - {variants: hundredth, measure: "time-to-fire(prometheus, outage, day)", expected: 25920s, tolerance: 145s, source: L·θ/e, origin: closed-form}
  - {variants: hundredth, measure: "time-to-fire(prometheus, outage, three-days)", expected: 25920s, tolerance: 145s, source: L·θ/e, origin: closed-form}
  - {variants: trace, measure: "paged(prometheus, outage, hour)", expected: 0%, tolerance: 1%, source: "never, because e ≤ θ", origin: closed-form}
  - {variants: trace, measure: "paged(prometheus, outage, six-hours)", expected: 0%, tolerance: 1%, source: "never, because e ≤ θ", origin: closed-form}
  - {variants: trace, measure: "paged(prometheus, outage, day)", expected: 0%, tolerance: 1%, source: "never, because e ≤ θ", origin: closed-form}
  - {variants: trace, measure: "time-to-fire(prometheus, outage, three-days)", expected: 129600s, tolerance: 1045s, source: L·θ/e, origin: closed-form}
mutant:
  no-history: {systems.prometheus.history: none}
  one-window: {systems.prometheus.alerts: {hour: {short-window: 0s}, six-hours: {short-window: 0s}}}
  strict: {systems.prometheus.alerts: {hour: {slo: 99.999%}, six-hours: {slo: 99.999%}, day: {slo: 99.999%}}}
