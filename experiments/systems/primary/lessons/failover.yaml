title: A primary crashes. How soon do clients fail over?
conclusion: "A new primary was ready after {balancer: failover(store, crash, promotion)}. Users were served again after {balancer: rto(users, crash)} behind a load balancer, and after {dns: rto(users, crash)} with DNS."
lesson: |
  A store has a primary and two standbys. After 20 seconds the primary crashes,
  and does not come back. Then several things must happen, one after another,
  before users are served again:

      crash ─► suspicion ─► decision ─► promotion ─► reroute ─► first success
            silence     votes       first write    name or      of a client
            too long                of the epoch   balancer

  An epoch is the time in which one machine is the primary.

  The store itself is soon ready again. The primary sends a heartbeat every
  100 ms. When four are missing, the standbys suspect it. A majority votes, and a
  standby that has every acknowledged write takes over. The clients take longer to
  find it:

  balancer  checks each machine every 2 s to see whether it is the primary, and
            finds the new one within that time. It removes the crashed one after
            three failed checks in a row. Until then, half of the requests still
            go there.
  dns       checks every 10 s. The third check in a row fails 20 to 30 s after the
            crash. Then clients may cache the old address for up to 60 s more. The
            store cannot make this faster.

  How much data is lost is another question. That depends on the setting `ack`:
  how many standbys must have a write before the client gets its response.
  Semi-synchronous replication ("balancer", "dns") and synchronous replication
  ("sync") lose nothing, because the promoted standby has every acknowledged
  write. The asynchronous primary ("async") keeps a write for 200 ms before it
  sends it to the standbys. When it crashes, the writes that it acknowledged in
  the last 200 ms are lost. With 30 writes a second, these are 6 on average, and
  their number has a Poisson distribution.

  A primary that waits for all standbys has another problem. It always waits for
  the slowest one. If one is down, it waits forever, and no write is acknowledged
  any more. With the setting `fallback`, it waits only for that time, and then
  goes on without the standby.

links: {default: "lognormal(2ms, 0.4)"}
systems:
  store:
    kind: primary
    replicas: 3
    ack: one
    lease: 300ms
    route: {kind: balancer, interval: 2s}
load:
  users: {calls: store, open: 60/s, users: 60, deadline: 1s, reads: 50%, keys: uniform(100)}
faults:
  crash: {crash: store.leader, at: 20s, life: "uniform(0s, 2s)"}
measure:
  run: terminating
  from: 5s
  to: 140s
  drain: 2s
  report:
    - failover(store, crash, suspicion)
    - failover(store, crash, decision)
    - failover(store, crash, promotion)
    - failover(store, crash, reroute)
    - rto(users, crash)
    - lost(store)
    - rpo(store, crash)
    - yield(users)
study:
  variants:
    balancer: {}
    dns: {systems.store.route: {kind: dns, by: checks, interval: 10s, ttl: 60s}}
    async: {systems.store: {ack: none, lag: 200ms}}
    sync: {systems.store: {ack: all}}
    sync-falls-back: {systems.store: {ack: all, fallback: 5s}}
  replications: 10
  primary: rto(users, crash)
expect:
  balancer: [lost(store) = 0, linearizable(store), "rto(users, crash) <= 10s"]
  dns: [lost(store) = 0, linearizable(store), "rto(users, crash) = 56s ± 15s"]
  async: ["lost(store) >= 1", "rpo(store, crash) <= 300ms"]
  sync: [lost(store) = 0, linearizable(store), "yield(users, writes, during crash) = 0%"]
  sync-falls-back: [lost(store) = 0, linearizable(store)]
reference:
  - variants: dns
    measure: failover(store, crash, reroute)
    formula: dns-failover(systems.store.route.interval, systems.store.route.threshold, systems.store.route.timeout, 0s)
    relative: 15%
  - variants: dns
    measure: rto(users, crash)
    formula: dns-failover(systems.store.route.interval, systems.store.route.threshold, systems.store.route.timeout, systems.store.route.ttl) + load.users.users / load.users.open
    relative: 10%
  - variants: async
    measure: lost(store)
    formula: load.users.open * (1 - load.users.reads) * systems.store.lag
    relative: 25%
    source: "Poisson(λ·E[D]): writes acknowledged and still to be shipped (M/G/∞)"
figures:
  - {kind: timeline, y: yield(users), by: variant, variants: [balancer, dns, async, sync], bucket: 2s, title: Availability when the primary crashes}
  - {kind: bars, y: ["failover(store, crash, suspicion)", "failover(store, crash, decision)", "failover(store, crash, promotion)", "failover(store, crash, reroute)", "rto(users, crash)"], by: variant, variants: [balancer, dns], title: "From the crash to the first success"}
  - {kind: distribution, y: "rto(users, crash)", by: variant, variants: [balancer, dns], title: "When clients are back"}
  - {kind: bars, y: lost(store), by: variant, title: "Acknowledged writes that were lost"}
  - {kind: distribution, y: "rpo(store, crash)", by: variant, variants: [async], title: "Data loss window (RPO)"}
labels:
  variants:
    balancer: Load balancer
    dns: DNS failover
    async: Asynchronous standbys
    sync: Synchronous standbys
    sync-falls-back: Sync with a timeout
  load: {users: users}
  faults: {crash: primary crash}
question:
  ask: >-
    The primary of a database fails, and a standby takes over almost at once. Clients
    find the primary by a DNS name. A health check every 10 s changes the name after
    three failures in a row, and clients cache an address for 60 s. How long is a
    typical user without service?
  variants:
    dns: clients find the primary by a DNS name
    balancer: clients connect through a load balancer
  choices:
    - Less than a second
    - About 10 seconds
    - About a minute
    - About five minutes
  answer: 3
  because: >-
    The waits add up: first the health checks must fail, and then the address that a
    client caches must expire. The database is ready long before its clients find it.
    A load balancer with frequent checks is much faster.
tour:
  - {at: crash, after: 200ms, point: [heartbeats, heartbeat timeout],
     say: "The primary has crashed. Its standbys get no more heartbeats, and their timeouts run down."}
  - {at: promotion, after: 200ms,
     say: "In less than a second, a standby has become the primary. The database is ready, but its clients do not know it yet."}
  - {at: promotion, after: 9s, follow: {load: users, verb: read},
     say: "The load balancer checks every two seconds, and has found the new primary. DNS still sends the same read to the dead machine."}
  - {at: reroute, before: 500ms, variant: dns, point: [failed health checks, yield(users)],
     say: "Only now is the third health check about to fail, which changes the DNS name. Then each client still caches the old address for up to a minute."}
  - {at: end, variant: dns, point: yield(users),
     say: "With DNS, the users came back one by one. The typical one waited for about a minute, although the database was ready at once."}
challenge:
  task: >-
    Behind the load balancer, serve 80% of the requests in the ten seconds after the
    crash. In a second trial nothing crashes, but the primary often freezes for 150 ms,
    and 95% must be served. Tune the interval, the timeout and the threshold of the
    health checks.
  variant: balancer
  may:
    systems.store.route.interval: {from: 500ms, to: 10s}
    systems.store.route.timeout: {from: 1ms, to: 10s}
    systems.store.route.threshold: {from: 1, to: 10}
  trials:
    crash: {faults.crash: {at: 5s, life: ~}, measure.to: 15s}
    hiccups: {faults: {crash: ~, freeze: {pause: store.1, at: 5s, every: 430ms, for: 150ms}}, measure.to: 15s}
  goal:
    crash: [yield(users) >= 80%]
    hiccups: [yield(users) >= 95%]
