title: Five load-balancing algorithms compared
conclusion: "The mean response time was {random: sojourn(pool)} with a random machine, {two-choices: sojourn(pool)} with the less busy of two, and {least-connections: sojourn(pool)} with the least busy of all."
lesson: |
  There are ten machines with one core each. A request takes 10 ms on average,
  with an exponential distribution. A balancer decides which machine gets which
  request. At 80% load, which is quite normal, the choice makes a large
  difference:

  random             Each machine is a queue of its own (M/M/1). A request takes
                     50 ms, five times as long as the work itself, because some
                     requests wait while other machines are idle.
  round-robin        Every machine gets the same number of requests, but not the
                     same amount of work: 29 ms.
  two-choices        The balancer draws two machines at random, and takes the one
                     with fewer requests: 20 ms. The second machine helps more
                     than all further ones together (Mitzenmacher 2001).
  with-replacement   Some proxies may draw the same machine twice, which happens
                     here one time in ten. The second look is then wasted.
  least-connections  The balancer looks at all machines: 13.5 ms. One queue for
                     all (M/M/10) would take 12 ms, and no balancer is better than
                     that.

  Counting requests has a price. A broken machine may respond to every request
  with an error, at once. Then it has few open requests, and so it gets even more.
  And stale counts mislead the balancer. The higher the load, the more the choice
  matters: `nines sweep balancers` draws a curve of this.
links: {default: 0s}
systems:
  pool: {kind: service, machines: 10, service: exponential(10ms), balance: random}
load:
  users: {calls: pool, open: 800/s, deadline: 10s}
measure:
  run: steady
  to: 50s
  warmup: 10s
  report: [sojourn(pool), "sojourn(pool, p99)", queue(pool), utilisation(pool)]
study:
  variants:
    random: {}
    round-robin: {systems.pool.balance: round-robin}
    two-choices: {systems.pool.balance: two-choices}
    with-replacement: {systems.pool.balance: two-choices-with-replacement}
    least-connections: {systems.pool.balance: least-connections}
  axes: {load.users.open: [500/s, 700/s, 800/s, 900/s]}
  replications: 10
  primary: sojourn(pool)
expect: # at every load from 500/s to 900/s
  random: [sojourn(pool) >= 18ms]
  round-robin: [sojourn(pool) <= 75ms]
  two-choices: [sojourn(pool) <= 40ms]
  with-replacement: [sojourn(pool) <= 40ms]
  least-connections: [sojourn(pool) >= 10ms, sojourn(pool) <= 25ms]
reference:
  - {variants: random, measure: sojourn(pool), formula: "erlang-c(load.users.open / systems.pool.machines, systems.pool.service, 1)", relative: 2%}
  - {variants: random, measure: queue(pool), formula: "load.users.open * (erlang-c(load.users.open / systems.pool.machines, systems.pool.service, 1) - systems.pool.service)", relative: 2%}
  - {variants: round-robin, measure: sojourn(pool), formula: "round-robin(load.users.open, systems.pool.service, systems.pool.machines)", relative: 2%}
  - {variants: round-robin, measure: queue(pool), formula: "load.users.open * (round-robin(load.users.open, systems.pool.service, systems.pool.machines) - systems.pool.service)", relative: 2%}
  - variants: two-choices
    measure: sojourn(pool)
    formula: supermarket(load.users.open, systems.pool.service, systems.pool.machines, systems.pool.choices)
    tolerance: (2% + 15% / (systems.pool.machines - load.users.open * systems.pool.service)) * expected
  - variants: two-choices
    measure: queue(pool)
    formula: load.users.open * (supermarket(load.users.open, systems.pool.service, systems.pool.machines, systems.pool.choices) - systems.pool.service)
    tolerance: 2% * expected + 15% / (systems.pool.machines - load.users.open * systems.pool.service) * (expected + load.users.open * systems.pool.service)
  - {variants: [random, round-robin, two-choices], measure: utilisation(pool), formula: load.users.open * systems.pool.service / systems.pool.machines, relative: 2%, source: λ/(nμ)}
figures:
  - {kind: curve, x: load.users.open, y: sojourn(pool), by: variant, title: Response time by algorithm}
  - {kind: distribution, y: sojourn(pool), by: variant, title: How long requests take}
labels:
  variants:
    random: Random choice
    round-robin: Round robin
    two-choices: Better of two
    with-replacement: Two, with replacement
    least-connections: Least connections
  load: {users: users}
question:
  ask: >-
    Ten machines are busy 80% of the time. Each works on one request at a time, and
    a request needs 10 ms of work on average. A balancer sends each request to a
    machine that it draws at random. How long does a request take on average?
  variants:
    random: a machine drawn at random
    two-choices: the less busy of two machines
  choices:
    - About 10 ms, because there is capacity to spare
    - About 12.5 ms, which is 10 ms divided by 80%
    - Far longer than either
  answer: 3
  because: >-
    By chance, some machines get several requests in a row. These wait in a queue,
    while other machines are idle. A balancer that looks at how busy the machines
    are avoids much of the waiting.
tour:
  - {at: start, after: 1s, variant: random, follow: {load: users},
     say: "A request goes to the load balancer, which passes it to one of ten machines. Each machine works on one request at a time."}
  - {at: start, after: 3s, variant: random, point: requests in the queue,
     say: "The balancer picks machines at random. By chance, some have long queues while others have nothing to do."}
  - {at: start, after: 20s, variant: two-choices, point: requests in the queue,
     say: "This balancer draws two machines, and takes the less busy one. That is enough to keep all queues short."}
  - {at: end, point: sojourn(pool),
     say: "The work takes 10 ms in both. With a random choice, a request spends several times as long in a queue."}
challenge:
  task: >-
    One of the ten machines breaks, and responds to every request with an error. Serve
    99% of the requests, in 30 ms or less on average. Choose a balancing policy, such as
    round-robin, two-choices or least-connections. With outlier ejection, as in
    {errors: 100, for: 1s}, the balancer also removes a machine for a while after some
    errors in a row.
  variant: random
  may: [systems.pool.balance, systems.pool.eject]
  trials:
    broken:
      load.users.open: 700/s # the other nine are then about as busy as all ten were
      faults.broken: {errors: pool.1, fast: true, at: 1s}
      measure: {run: terminating, warmup: ~, to: 10s}
  replications: 12
  goal: [yield(users) >= 99%, sojourn(pool) <= 30ms]
