title: How long a session outlives its client
lesson: |
  A client with the time-out s pings every s/3, so its last ping was s/6 before its
  crash on average. The leader expires the session at the first tick after s of
  silence, which adds half a tick. A follower reports pings twice a tick, which
  adds a quarter of a tick. These are the rules of ZooKeeper. Nothing is fitted.
sites: {A: 1, B: 2}
links: {default: 100us, local: 100us}
systems:
  zk: {kind: coordinator, first: A, session: 10s, tick: 2s, heartbeat: 1s, election: "uniform(5s, 10s)"}
  app: {kind: workers, replicas: {A: 1}, coordinator: zk, recipe: election, job: 1h}
load:
  users: {calls: app, open: 1/m, users: 1}
faults:
  # The client connects after the election. Otherwise it would be refused and move on.
  wait: {crash: app.A1, at: 0s, for: 1s}
  crash: {crash: app.A1, at: 20s}
measure: {to: 65s, report: ["expiry(zk, crash)"]}
study:
  variants:
    s4: {systems.zk.session: 4s, measure.to: 30s}
    s5: {systems.zk.session: 5s, measure.to: 30s}
    s10: {measure.to: 35s}
    s20: {systems.zk.session: 20s, measure.to: 45s}
    s40: {systems.zk.session: 40s}
    follower: {systems.zk.first: B, measure.to: 35s}
  replications: 600
reference:
  - {variants: [s4, s5, s10, s20, s40], measure: "expiry(zk, crash)", formula: systems.zk.session * 5 / 6 + systems.zk.tick / 2, relative: 3%, source: "s − s/6 + tick/2"}
  - {variants: follower, measure: "expiry(zk, crash)", formula: systems.zk.session * 5 / 6 + systems.zk.tick * 3 / 4, relative: 3%, source: "s − s/6 + tick/2 + tick/4"}
mutant:
  short-session: {systems.zk: {session: 3s, tick: 1s}}
