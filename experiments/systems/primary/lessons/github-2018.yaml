title: "GitHub, 2018: a short partition moves the primary"
conclusion: 'The failover ("as-it-was") lost {as-it-was: lost(db)} acknowledged writes, and writes then took {as-it-was: latency(app, p50, after cut)}. GitHub''s fix ("same-region") lost {same-region: lost(db)}, and writes took {same-region: latency(app, p50, after cut)}.'
lesson: |
  On 21 October 2018, maintenance cut off GitHub's main data centre on the US
  East Coast for 43 seconds. Orchestrator, the program that manages its MySQL
  servers, still had a majority: on the West Coast and in a public cloud. It
  promoted servers in the west. When the network was back, the applications
  wrote there. But the east held writes that the west had never received, 954 in
  one of the busiest clusters. Now each side had writes that the other lacked,
  so there was no safe way back. And the applications in the east could not cope
  with a database across the continent. The service was degraded for 24 hours
  and 11 minutes.

  as-it-was    The west elects a primary, while the old one goes on acknowledging
               writes. Afterwards each write crosses the continent.
  same-region  The fix that GitHub named: never promote across regions. The
               primary stays, and the west catches up. The price: if the east is
               really gone, nobody takes over.
  majority     Our addition: a write waits until three of five machines have it.
               No acknowledged write is lost. But every write crosses the
               continent, writes fail during the partition, and the primary still
               moves west.

  Try another fix, a failure detector whose timeout is longer than the partition:

    nines run github-2018 --set systems.db.detector.timeout=1m

  The two coasts, the 43 seconds and the order of events come from GitHub's
  report. We assumed the number of machines, all latencies and timeouts, the
  workload, and that no write waits for a standby. So the number of lost writes is
  not an estimate of GitHub's. The report speaks of a few seconds of writes; our
  workload writes through the whole partition. Time is not scaled, but the run
  ends long before the day of recovery.

  The model differs in two more ways. The database machines vote themselves, in
  place of Orchestrator; a third machine in the west has the vote of the cloud.
  And the old primary drops its extra writes, so they count as lost. GitHub kept
  them to reconcile them, and reported that no user data was lost.

  Source: GitHub, "October 21 post-incident analysis", 30 October 2018,
  https://github.blog/2018-10-30-oct21-post-incident-analysis/
sites: {east: 2, west: 3}
links: {default: "lognormal(30ms, 0.05)", local: "lognormal(300us, 0.3)"}
systems:
  db: {kind: primary, ack: none, heartbeat: 1s, detector: {timeout: 10s}}
load:
  app: {at: east, calls: db, open: 10/s, reads: 0%, keys: uniform(1000), users: 5, deadline: 1s}
faults:
  cut: {partition: [east, west], at: 20s, for: 43s}
measure:
  run: terminating
  to: 120s
  drain: 2s
  report: [lost(db), "latency(app, p50, after cut)", "yield(app, during cut)", "latency(app, p50, before cut)", count(split-brain)]
study:
  variants:
    as-it-was: {}
    same-region: {systems.db.promote: east}
    majority: {systems.db.ack: 2}
  replications: 6
  primary: lost(db)
expect:
  as-it-was: [lost(db) >= 300, "latency(app, p50, after cut) >= 50ms"]
  same-region: [lost(db) = 0, "latency(app, p50, after cut) <= 2ms"]
  majority: [lost(db) = 0, "yield(app, during cut) <= 5%", "latency(app, p50, after cut) >= 50ms"]
figures:
  - {kind: timeline, y: ["latency(app, p50)", yield(app)], by: variant, title: "The partition ends, and writes stay slow"}
  - {kind: bars, y: lost(db), by: variant, title: Acknowledged writes that the new primary lacks}
labels:
  variants:
    as-it-was: As it happened
    same-region: Failover within a region
    majority: Majority acks writes
  load: {app: application}
  faults: {cut: partition}
