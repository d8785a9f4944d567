title: Which alert pages the operator, and how soon?
conclusion: 'A burn-rate alert ignored a brief error spike, and paged {burn-rate: time-to-page(prometheus, config)} into the outage. An alert that waits for 10 minutes of errors ("patient") paged after {patient: time-to-page(prometheus, config)}.'
lesson: |
  After 5 minutes the database pauses for 4 s. Nobody should be paged for such a
  blip. After 15 minutes a wrong configuration takes it down. That outage lasts
  until an operator is paged and fixes it, which takes 8 minutes from the page.

  eager      Fires when more than 1% of requests fail within a minute. It pages at
             once, also for the blip.
  patient    The same condition must hold for 10 minutes. There is no false alarm,
             but the outage lasts 10 minutes longer.
  burn-rate  Fires when the error budget of a 99.9% SLO burns 14.4 times too fast,
             both over the last hour and over the last 5 minutes. The worse the
             outage is, the sooner it pages.
  blind      The same alert, but the configuration takes down the web tier with
             its balancers. Processes that are down report no errors, so nobody is
             ever paged.
  probe      Like "blind", but the monitor also sends a request of its own, as a
             user would.

  What the alerts and the operator did in a run:
      nines explain results/latest
sites: {a: 0, b: 0}
systems:
  db: {kind: service}
  web: {kind: service, machines: 2, calls: {db: {timeout: 500ms}}}
  prometheus:
    kind: monitor
    scrape-interval: 15s
    evaluation-interval: 15s
    alerts: {errors: {of: web, slo: 99.9%, burn-rate: 14.4}}
    operator: {ends: [config], response: 3m, fix: 5m}
load: {users: {calls: web, open: 1/s, arrivals: constant, users: 5}}
faults:
  blip: {pause: db, at: 5m, for: 4s}
  config: {kill: db, at: 15m, for: 22m}
measure:
  to: 38m
  report: ["time-to-page(prometheus, config)", "downtime(users, 1m)", false-alarms(prometheus), "missed-outages(prometheus, users)"]
study:
  variants:
    eager: {systems.prometheus.alerts.errors: {slo: ~, burn-rate: ~, above: 1%, window: 1m}}
    patient: {systems.prometheus.alerts.errors: {slo: ~, burn-rate: ~, above: 1%, window: 1m, for: 10m}}
    burn-rate: {}
    blind: {faults.config.kill: web+web.balancer}
    probe: {faults.config.kill: web+web.balancer, systems.prometheus.alerts.probe: {of: web, signal: probe, for: 1m}}
  replications: 20
  primary: downtime(users, 1m)
expect:
  eager: ["downtime(users, 1m) <= 9.5m", false-alarms(prometheus) >= 0.5]
  patient: ["downtime(users, 1m) >= 18.5m", false-alarms(prometheus) = 0]
  burn-rate: ["downtime(users, 1m) <= 10m", false-alarms(prometheus) = 0, "pages-in-time(prometheus, users, 3m)"]
  blind: ["missed-outages(prometheus, users) = 1", "not pages-in-time(prometheus, users, 3m)"]
  probe: ["downtime(users, 1m) <= 10.5m", "missed-outages(prometheus, users) = 0"]
figures:
  - {kind: timeline, y: yield(users), by: variant, bucket: 30s, title: An outage lasts until somebody is paged and ends it}
  - {kind: bars, y: "downtime(users, 1m)", title: How long users were not served}
labels:
  variants:
    eager: Page at once
    patient: Page after 10 minutes
    burn-rate: Burn-rate alert
    blind: Web tier down, no probe
    probe: Web tier down, probed
  load: {users: users}
  faults: {blip: brief database stall, config: bad configuration}
