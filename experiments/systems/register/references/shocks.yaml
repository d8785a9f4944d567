title: Majorities under shocks that hit each machine with one probability
lesson: |
  A shock comes and goes, and while it lasts, the number of replicas that it
  has struck is binomial. In the rows with wear, shocks arrive at random and may
  overlap, so the number in force is Poisson with mean a = repair / every. Then
  j given replicas are all up with the probability up^j exp(-a (1 - (1 - hits)^j)),
  and a majority of three with three times that of two, less twice that of three.
sites: {C: 1, A: 7, B: 1, D: 1}
links: {default: 1ms}
systems:
  store: {kind: register, repair: off, replicas: {A: 3}, coordinators: {C: 1}}
load:
  probe: {at: C, pinned: true, calls: store, open: 2/h, arrivals: constant(1s), reads: 100%}
faults:
  shock: {crash: A, hits: 30%, life: exponential(1h), repair: exponential(1h)}
measure: {to: 4000h, drain: 10s, report: [yield(probe)]}
study:
  variants:
    of3-hits30: {}
    of5-hits30: {systems.store.replicas.A: 5}
    of7-hits60: {systems.store.replicas.A: 7, faults.shock.hits: 60%}
    pauses: {faults.shock.crash: ~, faults.shock.pause: A}
    partitions: {faults.shock.crash: ~, faults.shock.partition: [A, C]}
    sites: {systems.store.replicas: {A: 1, B: 1, D: 1}, faults.shock.crash: each-site(A+B+D)}
    with-wear:
      faults.shock: {life: ~, every: exponential(4h)}
      faults.wear: {crash: each(A), life: exponential(9h), repair: exponential(1h)}
    with-wear-hits81:
      faults.shock: {life: ~, every: exponential(10h), hits: 81%}
      faults.wear: {crash: each(A), life: exponential(19h), repair: exponential(1h)}
  replications: 20
reference:
  - measure: yield(probe)
    origin: closed-form
    variants: [of3-hits30, of5-hits30, of7-hits60, pauses, partitions, sites]
    formula: 1 - (1 - majority(systems.store.replicas, 1 - faults.shock.hits)) * faults.shock.repair / (faults.shock.life + faults.shock.repair)
    tolerance: 7% * (1 - expected)
  - measure: yield(probe)
    origin: closed-form
    variants: [with-wear, with-wear-hits81]
    source: the stationary distribution of the Markov chain of machines and shocks
    formula: >-
      3 * power(faults.wear.life / (faults.wear.life + faults.wear.repair), 2)
      * exp((power(1 - faults.shock.hits, 2) - 1) * faults.shock.repair / faults.shock.every)
      - 2 * power(faults.wear.life / (faults.wear.life + faults.wear.repair), 3)
      * exp((power(1 - faults.shock.hits, 3) - 1) * faults.shock.repair / faults.shock.every)
    tolerance: 7% * (1 - expected)
mutant:
  hits-all: {faults.shock.hits: 100%}
  asks-one: {systems.store.read: 1}
