title: What a circuit breaker does, call by call
conclusion: 'Without a circuit breaker, {none: calls(users, failed)} calls timed out during an outage. With one ("resilience4j"), {resilience4j: calls(users, failed)} timed out, and the others were rejected immediately.'
lesson: |
  A client calls a dependency every 10 ms. The dependency is down from second 100
  to second 400 of a run of ten minutes. Nothing here is random, so you can check
  every number with a pencil.

  none          The client goes on calling. All 30 000 calls during the outage
                fail, each after its timeout.
  resilience4j  The breaker looks at the last 100 calls. It opens at 50% failures,
                which is the 50th failed call. For a minute, all calls are refused
                at once. Then ten probes go through and fail, and it opens again.
                In total, 90 calls fail (50 + 4 · 10). The breaker is open five
                times, for a minute each, and refuses 5 · 6 000 = 30 000 calls.
                The last minute ends at second 401, a second after the outage.
  gobreaker     The breaker counts failures in a row, and opens at the sixth.
                After a minute a single probe decides. Ten calls fail: 6 + 4.

  A breaker makes none of these calls succeed. But the callers do not have to
  wait, and the dependency gets fewer requests while it tries to recover. The
  price is that the breaker can stay open after the outage, for up to its waiting
  time, a minute here.
links: {default: 0s}
systems:
  dependency: {kind: service}
load:
  users: {calls: dependency, open: 100/s, arrivals: constant, timeout: 1ms, deadline: 1s}
faults:
  outage: {crash: dependency, at: 100s, for: 300s}
measure:
  run: terminating
  to: 600.01s # the calls are made at 0.01 s, 0.02 s, … 600.00 s
  drain: 1s
  report: ["calls(users, failed)", "calls(users, refused)", "calls(users, succeeded)", "count(opened, users)", "yield(users, after outage)"]
study:
  variants:
    none: {}
    resilience4j: {load.users.breaker: resilience4j}
    gobreaker: {load.users.breaker: gobreaker}
  replications: 1
expect:
  none:
    - calls(users, failed) = 30000
    - calls(users, refused) = 0
    - yield(users, after outage) = 100%
  resilience4j:
    - calls(users, failed) = 90
    - calls(users, refused) = 30000
    - calls(users, succeeded) = 29910
    - count(opened, users) = 5
  gobreaker:
    - calls(users, failed) = 10
    - calls(users, refused) = 30000
    - calls(users, succeeded) = 29990
    - count(opened, users) = 5
figures:
  - {kind: timeline, y: "calls(users, failed)", by: variant, title: Calls that failed}
  - {kind: timeline, y: "calls(users, refused)", by: variant, title: Calls that were refused}
labels:
  variants: {none: No breaker, resilience4j: Failure-rate breaker, gobreaker: Failure-count breaker}
  load: {users: users}
  faults: {outage: outage}
question:
  ask: >-
    A client calls a service a hundred times a second. The service is down for five
    minutes. The client gets a circuit breaker, which stops calling after many
    failures and tries again a minute later. What does the breaker change?
  variants:
    none: every call is sent
    resilience4j: opens when half of the calls fail
  choices:
    - More calls succeed
    - Far fewer calls wait for a timeout, but no extra call succeeds
    - Calls are held back, and succeed when the service is back
    - Nothing, because a dead service stays dead
  answer: 2
  because: >-
    An open breaker refuses calls at once. That spares the caller the wait, and the
    service the load, but it makes no call succeed. It can even refuse calls after the
    service is back, until its next try.
tour:
  - {at: outage, after: 295ms, variant: resilience4j, point: [circuit breaker, calls that the breaker judges by],
     say: "The service has failed, and 30 of the last 100 calls have failed. The breaker is still closed, and will open at 50."}
  - {at: opened, after: 1s, variant: resilience4j, point: [circuit breaker, calls that the breaker judges by],
     say: "Half of the calls have failed, so the breaker has opened. It stays open for a minute."}
  - {at: opened, after: 30s, follow: {load: users}, point: circuit breaker,
     say: "Without a breaker, a call goes to the dead service and waits for its timeout. The open breaker refuses it at once, and sends nothing."}
  - {at: opened, after: 60050ms, variant: resilience4j, point: [circuit breaker, calls that the breaker judges by],
     say: "After a minute the breaker is half-open, and lets ten probes through. They fail, so it will open for another minute."}
  - {at: end of open, after: 20s, variant: resilience4j, point: [dependency.1, circuit breaker, "calls(users, failed)"],
     say: "The service is back, and the breaker has closed. Only 90 calls have timed out instead of 30,000, but no extra call has succeeded."}
challenge:
  task: >-
    Give the users a circuit breaker that does well in three trials. In the long outage,
    at most 100 calls may fail. After that outage, and after one of a single second, at
    most 500 calls may be refused. And if the service is up but fails one call in four,
    no call may be refused. Begin with the breaker
    {preset: gobreaker, failures: 6, wait: 60s}, which opens after 6 failures in a row
    and stays open for 60 seconds.
  variant: none
  may: [load.users.breaker]
  trials:
    long: {}
    short: {faults.outage.for: 1s, measure.to: 200s}
    flaky: {faults.outage.for: 0s, systems.dependency.errors: 25%}
  goal:
    long: ["calls(users, failed) <= 100", "calls(users, refused, after outage) <= 500"]
    short: ["calls(users, refused, after outage) <= 500"]
    flaky: ["calls(users, refused) = 0"]
