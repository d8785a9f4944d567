title: A bad version is released
conclusion: "With a rolling update to a bad version, {rolling: yield(users, during v2)} of requests succeeded. With a canary release, {canary: yield(users, during v2)} did."
lesson: |
  Ten pods serve a shop. A new version needs 20 s to start, and fails three
  requests in ten. It passes every probe, because a probe only checks that the
  process is running.

  rolling     Kubernetes replaces the pods, five at a time, and never rolls back.
              After 40 s all of them have the bad version.
  rollback    A controller scrapes the new pods, sees their errors, and rolls
              back. That is another rollout, so the bad pods serve until the old
              version has started again.
  canary      One pod tries the version first. The others never get it.
  no-probe    The version has no bug, but there is no readiness probe. Each pod
              counts as ready as soon as its process runs, so all old pods are
              terminated before a new one listens.
  no-sleep    The version has no bug, but the pods have no preStop sleep. Each
              closes its port a second before the balancers stop sending it
              requests.

  The figures show who is served, and how many pods have the new version. A canary
  only finds problems that appear during its analysis period. To see a memory leak
  get past it, run

      nines run release --set measure.to=6m \
        --set 'faults.v2={errors: 0%, fills: 3m}'
sites: {a: 0, b: 0, c: 0}
links: {default: "lognormal(1ms, 0.3)", local: "lognormal(200us, 0.3)"}
systems:
  web: {kind: service, machines: 10, cores: 2, service: exponential(10ms), deploy: {start: 20s, readiness: 2s, pre-stop: 5s}}
load: {users: {calls: web, open: 50/s, deadline: 1s}}
faults: {v2: {release: web, errors: 30%, at: 10s}}
measure: {to: 130s, report: ["yield(users, during v2)", "most-pods(web, new)", "fewest-pods(web, ready)", count(rollback)]}
study:
  variants:
    rolling: {}
    rollback: {systems.web.deploy.rollback: {interval: 5s, requests: 50}}
    canary: {systems.web.deploy: {canary: 30s, rollback: {interval: 5s, requests: 50}}}
    no-probe: {faults.v2.errors: 0%, systems.web.deploy.readiness: ~}
    no-sleep: {faults.v2.errors: 0%, systems.web.deploy.pre-stop: 0s}
  replications: 4
  primary: yield(users, during v2)
expect:
  rolling: ["yield(users, during v2) <= 85%", count(rollback) = 0]
  rollback: ["yield(users, during v2) >= 90%", count(rollback) = 1]
  canary: ["yield(users, during v2) >= 98%", "most-pods(web, new) = 1"]
  no-probe: ["yield(users, during v2) <= 90%", "fewest-pods(web, ready) = 8"]
  no-sleep: ["yield(users, during v2) <= 99.8%", "fewest-pods(web, ready) = 8"]
figures:
  - {kind: timeline, y: yield(users), by: variant, variants: [rolling, rollback, canary], title: Who is served during a bad release}
  - {kind: timeline, y: "pods(web, new)", by: variant, variants: [rolling, rollback, canary], title: How far the bad version gets}
  - {kind: timeline, y: yield(users), by: variant, variants: [no-probe, no-sleep], title: Rolling out a good version can fail requests too}
labels:
  variants:
    rolling: Rolling update
    rollback: Automatic rollback
    canary: Canary release
    no-probe: No readiness probe
    no-sleep: No preStop sleep
  load: {users: users}
  faults: {v2: release}
