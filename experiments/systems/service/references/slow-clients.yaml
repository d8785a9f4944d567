title: Slow clients are callers of a telephone exchange
lesson: |
  A server has 200 threads and no queue. Users ask for 50 of them, and slow clients
  for their rate times the time for which they hold one. Erlang's loss formula of
  the sum gives the share of the users' requests that find no thread. It depends
  only on the mean of that time. A header time-out cuts it.
links: {default: 0s}
systems:
  web: {kind: service, threads: 200, queue: 0, service: exponential(2s)}
load:
  users: {calls: web, open: 25/s, deadline: 60s}
  loris: {calls: web, open: 10/s, slow: 28s, deadline: 600s, flood: true}
measure: {run: steady, warmup: 400s, to: 3000s, report: [yield(users)]}
study:
  variants:
    held-30s: {}
    held-30s-exponential: {load.loris.slow: exponential(28s)}
    cut-to-20s: {systems.web.header-timeout: 20s}
    cut-to-10s: {systems.web.header-timeout: 10s, measure.to: 1000s}
  replications: 20
reference:
  - variants: [held-30s, held-30s-exponential]
    measure: yield(users)
    origin: closed-form
    formula: 1 - erlang-b(load.users.open + load.loris.open * (load.loris.slow + systems.web.service) / systems.web.service, systems.web.service, systems.web.threads)
    tolerance: 1%
  - variants: [cut-to-20s, cut-to-10s]
    measure: yield(users)
    origin: closed-form
    formula: 1 - erlang-b(load.users.open + load.loris.open * systems.web.header-timeout / systems.web.service, systems.web.service, systems.web.threads)
    tolerance: 1%
mutant:
  buffered: {systems.web.buffer: true}
  fewer-threads: {systems.web.threads: 150}
