title: Alerts on burn rates, against the engine of Prometheus
lesson: |
  The expected times are those of the query engine of Prometheus (Go module v0.316.0), on series
  with a clean past in which 100%, 10% or 2% of the requests then fail. It had a sample every 15 s,
  and evaluated every 30 s. Here scrapes and evaluations begin at drawn phases, so the tolerance is
  one of each, and the time between two failed requests.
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
load:
  hit: {calls: web, open: 1/s, arrivals: constant, users: 1, asks: {stored: 100%}}
  others: {calls: web, open: 1/s, arrivals: constant, users: 1, asks: {static: 100%}}
faults: {outage: {kill: db, at: 10m, for: 40m}}
measure: {to: 82m, report: []}
study:
  variants:
    all: {load.hit.open: 1/s, load.others: ~, faults.outage.for: 40m, measure.to: 82m}
    tenth: {load.hit.open: 0.2/s, load.others.open: 1.8/s, faults.outage.for: 50m, measure.to: 92m}
    fiftieth: {load.hit.open: 0.1/s, load.others.open: 4.9/s, faults.outage.for: 2h, measure.to: 155m}
  replications: 10
reference:
  - {variants: all, measure: "time-to-fire(prometheus, outage, hour)", expected: 60s, tolerance: 46s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: all, measure: "time-to-clear(prometheus, outage, hour)", expected: 300s, tolerance: 46s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: all, measure: "time-to-fire(prometheus, outage, six-hours)", expected: 150s, tolerance: 46s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: all, measure: "time-to-clear(prometheus, outage, six-hours)", expected: 1800s, tolerance: 46s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: tenth, measure: "time-to-fire(prometheus, outage, hour)", expected: 540s, tolerance: 50s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: tenth, measure: "time-to-clear(prometheus, outage, hour)", expected: 270s, tolerance: 50s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: tenth, measure: "time-to-fire(prometheus, outage, six-hours)", expected: 1320s, tolerance: 50s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: tenth, measure: "time-to-clear(prometheus, outage, six-hours)", expected: 1680s, tolerance: 50s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: fiftieth, measure: "time-to-fire(prometheus, outage, hour)", expected: 2610s, tolerance: 55s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: fiftieth, measure: "time-to-clear(prometheus, outage, hour)", expected: 90s, tolerance: 55s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: fiftieth, measure: "time-to-fire(prometheus, outage, six-hours)", expected: 6510s, tolerance: 55s, source: the engine of Prometheus v0.316.0, origin: measured}
  - {variants: fiftieth, measure: "time-to-clear(prometheus, outage, six-hours)", expected: 1260s, tolerance: 55s, source: the engine of Prometheus v0.316.0, origin: measured}
mutant:
  no-history: {systems.prometheus.history: none}
