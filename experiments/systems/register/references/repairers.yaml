title: Machines that wait for a repairer
lesson: |
  This is the machine repair model of queueing theory. The number of machines
  that are down is a birth-death chain: each working machine fails at the rate
  1 / life, and each busy repairer finishes at the rate 1 / repair. With one
  repairer, the chance that all machines work is Erlang's loss formula.
sites: {C: 1, A: 5}
links: {default: 1ms}
systems:
  store: {kind: register, protocol: lww, repair: off, read: 2, write: 1, replicas: {A: 2}, coordinators: {C: 1}}
load:
  probe: {at: C, pinned: true, calls: store, open: 1/h, arrivals: constant(1s), reads: 100%}
faults:
  wear: {crash: each(A), life: exponential(5h), repair: {time: exponential(4h), repairers: 1}}
measure: {to: 8000h, drain: 10s, report: [yield(probe)]}
study:
  variants:
    one-for-2: {}
    one-for-5: {systems.store.replicas.A: 5, systems.store.read: 5, faults.wear.life: exponential(20h)}
    two-for-3: {systems.store.replicas.A: 3, systems.store.read: 1, faults.wear.repair.repairers: 2}
  replications: 20
reference:
  - measure: yield(probe)
    origin: closed-form
    variants: [one-for-2, one-for-5]
    formula: erlang-b(1 / faults.wear.repair.time, faults.wear.life, systems.store.replicas)
    tolerance: 4% * expected
  - measure: yield(probe)
    origin: closed-form
    variants: two-for-3
    source: at least one machine works, by the birth-death chain whose states have the weights 1, 3r, 3r^2 and 1.5r^3 for r = repair / life = 0.8
    formula: 1 - 1.5 * 0.512 / (1 + 3 * 0.8 + 3 * 0.64 + 1.5 * 0.512)
    tolerance: 7% * (1 - expected)
mutant:
  nobody-waits: {faults.wear.repair.repairers: 5}
