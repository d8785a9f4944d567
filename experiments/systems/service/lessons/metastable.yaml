title: A retry storm turns a slowdown into a lasting outage
conclusion: "After a short slowdown had ended, {none: yield(users, after trigger)} of requests succeeded in time, because clients sent each request {none: amplification(users, after trigger)} times. Without retries, {no-retries: yield(users, after trigger)} succeeded."
lesson: |
  A server with a queue needs 10 ms for a request, and gets 38 requests a second.
  It is busy for 38% of the time, and all requests succeed. At second 60 it
  becomes five times slower, for ten seconds. That should cause trouble for ten
  seconds, and for a few more until the queue is empty. Instead, the service never
  recovers.

  The clients are the reason. A client waits for 3 s. If there is no response, it
  sends its request again immediately. It does this up to four times. During the
  slow seconds the queue grows beyond 3 s. From then on, every response comes too
  late: its client no longer waits for it. Every request is sent five times, and 5
  · 38 requests a second are 190% of what the server can do. The queue never
  shrinks again. The server works at full speed, and its goodput is 0. Nothing is
  broken any more, and nothing works. This is a metastable failure (Bronson et al.
  2021). The numbers follow an experiment of Huang et al. (OSDI 2022).

  The server can serve 100 requests a second, and a client sends each request up
  to five times. So with up to 100/5 = 20 requests a second, this cannot happen.
  That is the hidden capacity. Above it, each of these variants prevents the
  collapse by changing one line:

  no-retries  There are no retries that could multiply the load.
  budget      Retries may be at most 10% of the first attempts (SRE book;
              Finagle).
  breaker     When half of 100 attempts have failed, the clients stop sending
              requests for 10 s. The queue empties in that time.
  cancel      The server drops requests whose caller has timed out, which leaves
              its capacity for the others.
  shed        The server drops requests that have waited for 2 s, and so serves
              the others in time.
  lifo        The server takes the newest request first. It serves these in time,
              and the others time out.

  All clients share one retry budget and one circuit breaker here, as the threads
  of one web server do.
links: {default: 0s}
systems:
  server: {kind: service, service: 10ms}
load:
  users: {calls: server, open: 38/s, arrivals: constant, timeout: 3s, retry: {times: 4, backoff: none}, deadline: 20s}
faults:
  trigger: {slow: server, factor: 5, at: 60s, for: 10s}
measure:
  run: terminating
  to: 300s
  drain: 30s
  report: ["goodput(users)", "yield(users, before trigger)", "yield(users, after trigger)", "amplification(users, after trigger)", "recovery(users)"]
study:
  variants:
    none: {}
    no-retries: {load.users.retry.times: 0}
    budget: {load.users.budget: 10%}
    breaker: {load.users.breaker: {wait: 10s}}
    cancel: {systems.server.cancel: true}
    shed: {systems.server.shed: 2s}
    lifo: {systems.server.order: lifo}
  replications: 1
expect:
  none:
    - yield(users, before trigger) = 100%
    - yield(users, after trigger) = 0%
    - amplification(users, after trigger) = 5
  no-retries:
    - yield(users, after trigger) = 100%
    - amplification(users) = 1
  budget:
    - yield(users, after trigger) = 100%
    - amplification(users) <= 1.1
  breaker:
    - yield(users, after trigger) >= 95%
    - amplification(users, after trigger) <= 1
  cancel:
    - yield(users, after trigger) = 100%
  shed:
    - yield(users, after trigger) = 100%
  lifo:
    - yield(users, after trigger) = 100%
figures:
  - {kind: timeline, y: goodput(users), by: variant, variants: [none, budget, breaker, cancel], title: "Successful requests per second (goodput)"}
  - {kind: timeline, y: amplification(users), by: variant, variants: [none, budget, breaker, cancel], title: Attempts per call}
labels:
  variants:
    none: Plain retries
    no-retries: No retries
    budget: Retry budget
    breaker: Circuit breaker
    cancel: Drop abandoned requests
    shed: Load shedding
    lifo: Newest request first
  load: {users: users}
  faults: {trigger: slowdown}
