title: One zone, three zones or three continents?
conclusion: "A write took {one-zone: latency(app, p50, before region)} in one zone, {zones: latency(app, p50, before region)} across three zones and {continents: latency(app, p50, before region)} across three continents. Only the last survived a region outage ({continents: yield(app, during region)} availability)."
lesson: |
  A zone is a data centre with its own power and network. A region is a few zones
  near each other. A store has a primary and two standbys, and a write waits for
  one standby. Where should the three machines be placed?

  An application in Europe writes to the store. Three failures follow each other, for
  15 seconds each: all three European zones, then one zone, then the machine of the
  primary. The application runs outside these zones, so it stays up.

  one-zone    All machines are in one zone. Writes are fast. The store survives
              the loss of a machine, but not of its zone.
  zones       One machine is in each zone of the region. A write takes a little
              longer. The store survives the loss of a zone, but not of the
              region.
  continents  The machines are in Europe, America and Asia. The store survives all
              three failures, with a short gap for each failover. But each write
              waits for a round trip across an ocean, even when nothing has
              failed. After the failover the primary stays abroad, which is slower
              still.
  async       Like "continents", but a write waits for no standby. It is fast
              again. But a failure loses the acknowledged writes that were not yet
              replicated.

  A write survives a failure only if it has reached a replica outside the failure
  domain. Each write pays for that with a round trip to this replica. The cost in
  money is not simulated.
sites: {eu1: 3, eu2: 1, eu3: 1, us: 1, ap: 1, office: 1}
links:
  matrix: cloud-regions
  regions: {eu1: eu, eu2: eu, eu3: eu, office: eu}
  default: lognormal(1ms, 0.2)
  local: lognormal(100us, 0.2)
systems:
  store: {kind: primary, replicas: {eu1: 3}, ack: one, detector: {timeout: 1s}}
load:
  app: {at: office, calls: store, open: 20/s, users: 1, reads: 0%, keys: uniform(100), from: 2s}
faults:
  region: {partition: [eu1+eu2+eu3, us+ap+office], at: 10s, for: 15s}
  zone: {partition: [eu1, eu2+eu3+us+ap+office], at: 35s, for: 15s}
  machine: {crash: store.leader, at: 60s, for: 15s}
measure:
  from: 5s
  to: 80s
  report: ["latency(app, p50, before region)", "yield(app, during region)", "yield(app, during zone)", lost(store)]
study:
  variants:
    one-zone: {}
    zones: {systems.store.replicas: {eu1: 1, eu2: 1, eu3: 1}}
    continents: {systems.store.replicas: {eu1: 1, us: 1, ap: 1}}
    async: {systems.store: {replicas: {eu1: 1, us: 1, ap: 1}, ack: none}}
  replications: 10
  primary: latency(app, p50, before region)
expect:
  one-zone: ["yield(app, during zone) = 0%", "yield(app, during region) = 0%", lost(store) = 0]
  zones: ["yield(app, during zone) >= 70%", "yield(app, during region) = 0%", lost(store) = 0]
  continents: ["yield(app, during region) >= 70%", "latency(app, p50, before region) >= 80ms", lost(store) = 0]
  async: ["latency(app, p50, before region) <= 5ms", lost(store) > 0]
figures:
  - {kind: timeline, y: yield(app), by: variant, variants: [one-zone, zones, continents], bucket: 1s, title: What each placement survives}
  - {kind: bars, y: "latency(app, p50, before region)", title: Write latency when nothing has failed}
  - {kind: bars, y: lost(store), title: What it costs not to wait for a standby}
labels:
  variants:
    one-zone: One zone
    zones: Three zones
    continents: Three continents
    async: Three continents, async
  load: {app: application}
  faults: {region: region outage, zone: zone outage, machine: machine crash}
