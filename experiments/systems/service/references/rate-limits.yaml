title: Rate limits under random arrivals
lesson: |
  Requests come at random, and a limit turns some away even below its rate. A token
  bucket of size b is the queue M/D/1/b: the tokens that it lacks are the work that
  is left. A sliding window of n requests is M/D/n/n, so Erlang's loss formula holds.
  A fixed window lets pass the lesser of n and the number that came in it.
links: {default: 0s}
systems:
  api: {kind: service, rate-limit: {rate: 100/s}}
load:
  users: {calls: api, open: 100/s}
measure: {run: steady, warmup: 10s, to: 1010s, report: [limited(api)]}
study:
  variants:
    bucket-80: {systems.api.rate-limit.burst: 10, load.users.open: 80/s, measure.to: 310s}
    bucket-90: {systems.api.rate-limit.burst: 10, load.users.open: 90/s, measure.to: 610s}
    bucket-100: {systems.api.rate-limit.burst: 10}
    bucket-120: {systems.api.rate-limit.burst: 10, load.users.open: 120/s, measure.to: 1510s}
    bucket-150: {systems.api.rate-limit.burst: 10, load.users.open: 150/s}
    fixed-80: {systems.api.rate-limit: {algorithm: fixed-window, window: 500ms}, load.users.open: 80/s, measure.to: 310s}
    fixed-100: {systems.api.rate-limit: {algorithm: fixed-window, window: 500ms}}
    fixed-120: {systems.api.rate-limit: {algorithm: fixed-window, window: 500ms}, load.users.open: 120/s}
    fixed-200: {systems.api.rate-limit: {algorithm: fixed-window, window: 500ms}, load.users.open: 200/s, measure.to: 610s}
    sliding-100: {systems.api.rate-limit: {algorithm: sliding-window, window: 500ms}}
    sliding-150: {systems.api.rate-limit: {algorithm: sliding-window, window: 100ms}, load.users.open: 150/s}
  replications: 20
reference:
  - {variants: bucket-80, measure: limited(api), expected: 0.3639%, tolerance: 0.2%, source: "M/D/1/10 (Brun and Garcia, 2000)", origin: closed-form}
  - {variants: bucket-90, measure: limited(api), expected: 1.6632%, tolerance: 0.2%, source: "M/D/1/10 (Brun and Garcia, 2000)", origin: closed-form}
  - {variants: bucket-100, measure: limited(api), expected: 5.0847%, tolerance: 0.2%, source: "M/D/1/10 (Brun and Garcia, 2000)", origin: closed-form}
  - {variants: bucket-120, measure: limited(api), expected: 17.0911%, tolerance: 0.2%, source: "M/D/1/10 (Brun and Garcia, 2000)", origin: closed-form}
  - {variants: bucket-150, measure: limited(api), expected: 33.3397%, tolerance: 0.2%, source: "M/D/1/10 (Brun and Garcia, 2000)", origin: closed-form}
  - {variants: fixed-80, measure: limited(api), expected: 0.4550%, tolerance: 0.2%, source: "1 - E[min(50, N)] / E[N] of a Poisson number N", origin: closed-form}
  - {variants: fixed-100, measure: limited(api), expected: 5.6325%, tolerance: 0.2%, source: "1 - E[min(50, N)] / E[N] of a Poisson number N", origin: closed-form}
  - {variants: fixed-120, measure: limited(api), expected: 17.1992%, tolerance: 0.2%, source: "1 - E[min(50, N)] / E[N] of a Poisson number N", origin: closed-form}
  - {variants: fixed-200, measure: limited(api), expected: 50%, tolerance: 0.2%, source: "1 - E[min(50, N)] / E[N] of a Poisson number N", origin: closed-form}
  - variants: [sliding-100, sliding-150]
    measure: limited(api)
    origin: closed-form
    formula: erlang-b(load.users.open, systems.api.rate-limit.window, systems.api.rate-limit.rate * systems.api.rate-limit.window)
    tolerance: 0.2%
mutant:
  a-fifth-less: {systems.api.rate-limit.rate: 80/s}
