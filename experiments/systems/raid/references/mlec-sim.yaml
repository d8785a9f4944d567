title: Durability of disks that wear out, against MLEC-Sim
lesson: |
  The expected values are first-year durabilities, in nines, that the authors of the
  simulator MLEC-Sim published for ten arrays of 7+1 or 8+2 disks
  (github.com/ucare-uchicago/mlec-sim, gnuplots/durability/weibull). Lifetimes have a
  Weibull distribution. Its scale makes as many disks fail in five years as an annual
  rate of 1% (7+1) or 2% (8+2) would. A rebuild of 20 TiB at 50 MiB/s takes 116.5 hours.

  In MLEC-Sim, concurrent rebuilds share that speed. Such a queue has the same number
  of missing disks, in the long run, as one that repairs a disk at a time in an
  exponential time. So that is the repair here. Rebuilds that each run at full speed
  would halve the losses of 8+2.

  Each tolerance is four published standard errors. An error of e nines is a share of
  2.303 e of the probability. The interval covers our own error.
systems:
  array: {kind: raid, fidelity: counters, estimate: sampling, level: rs, disks: 10, checks: 2, arrays: 10, capacity: 20TiB}
faults:
  wear: {fail: each(disk), life: exponential(433902h), repair: {time: exponential(116.5h), discipline: serial}}
measure: {to: 8766h, report: [P(loss)]}
study:
  variants:
    rs-7-1-shape-1-0: {faults.wear.life: "weibull(1, 872210h)", systems.array: {disks: 8, checks: 1}}
    rs-7-1-shape-1-2: {faults.wear.life: "weibull(1.2, 529842h)", systems.array: {disks: 8, checks: 1}}
    rs-7-1-shape-1-4: {faults.wear.life: "weibull(1.4, 371126h)", systems.array: {disks: 8, checks: 1}}
    rs-7-1-shape-1-6: {faults.wear.life: "weibull(1.6, 284153h)", systems.array: {disks: 8, checks: 1}}
    rs-7-1-shape-1-8: {faults.wear.life: "weibull(1.8, 230863h)", systems.array: {disks: 8, checks: 1}}
    rs-7-1-shape-2-0: {faults.wear.life: "weibull(2, 195522h)", systems.array: {disks: 8, checks: 1}}
    rs-7-1-shape-2-2: {faults.wear.life: "weibull(2.2, 170670h)", systems.array: {disks: 8, checks: 1}}
    rs-8-2-shape-1-0: {faults.wear.life: "weibull(1, 433902h)"}
    rs-8-2-shape-1-2: {faults.wear.life: "weibull(1.2, 296111h)"}
    rs-8-2-shape-1-4: {faults.wear.life: "weibull(1.4, 225387h)"}
    rs-8-2-shape-1-6: {faults.wear.life: "weibull(1.6, 183668h)"}
    rs-8-2-shape-1-8: {faults.wear.life: "weibull(1.8, 156637h)"}
    rs-8-2-shape-2-0: {faults.wear.life: "weibull(2, 137906h)"}
    rs-8-2-shape-2-2: {faults.wear.life: "weibull(2.2, 124259h)"}
  replications: 10
reference:
  - {variants: rs-7-1-shape-1-0, measure: P(loss), formula: "power(0.1, 3.129)", tolerance: 4 * 2.303 * 0.005 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-7-1-shape-1-2, measure: P(loss), formula: "power(0.1, 3.397)", tolerance: 4 * 2.303 * 0.007 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-7-1-shape-1-4, measure: P(loss), formula: "power(0.1, 3.633)", tolerance: 4 * 2.303 * 0.009 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-7-1-shape-1-6, measure: P(loss), formula: "power(0.1, 3.901)", tolerance: 4 * 2.303 * 0.012 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-7-1-shape-1-8, measure: P(loss), formula: "power(0.1, 4.12)", tolerance: 4 * 2.303 * 0.016 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-7-1-shape-2-0, measure: P(loss), formula: "power(0.1, 4.416)", tolerance: 4 * 2.303 * 0.022 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-7-1-shape-2-2, measure: P(loss), formula: "power(0.1, 4.654)", tolerance: 4 * 2.303 * 0.029 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-8-2-shape-1-0, measure: P(loss), formula: "power(0.1, 4.967)", tolerance: 4 * 2.303 * 0.042 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-8-2-shape-1-2, measure: P(loss), formula: "power(0.1, 5.377)", tolerance: 4 * 2.303 * 0.067 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-8-2-shape-1-4, measure: P(loss), formula: "power(0.1, 5.658)", tolerance: 4 * 2.303 * 0.093 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-8-2-shape-1-6, measure: P(loss), formula: "power(0.1, 6.204)", tolerance: 4 * 2.303 * 0.087 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-8-2-shape-1-8, measure: P(loss), formula: "power(0.1, 6.456)", tolerance: 4 * 2.303 * 0.095 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-8-2-shape-2-0, measure: P(loss), formula: "power(0.1, 6.882)", tolerance: 4 * 2.303 * 0.095 * expected, source: MLEC-Sim, origin: published}
  - {variants: rs-8-2-shape-2-2, measure: P(loss), formula: "power(0.1, 7.097)", tolerance: 4 * 2.303 * 0.097 * expected, source: MLEC-Sim, origin: published}
mutant:
  half-speed: {faults.wear.repair.time: exponential(233h)}
