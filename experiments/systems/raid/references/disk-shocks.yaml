title: Disks that fail together
lesson: |
  A shock strikes each of n disks with the probability p, so the number that it takes is
  binomial. An array that survives m failures loses data with the chance q = P(K > m).
  One shock reaches all N arrays. If it comes at the rate λ and is brief, the chance of a loss
  in the time T is 1 − exp(−λT (1 − (1 − q)^N)). That can be far less than for independent arrays.

  Beside wear, a Markov chain counts the worn disks and those of each shock in force. Its
  values here were found by uniformisation. Runs, the exact method and importance sampling
  must each find them.
systems:
  array: {kind: raid, fidelity: counters, estimate: sampling, capacity: 1TB, chunk: 1MiB, level: rs, disks: 10, checks: 3}
faults:
  batch: {fail: disk, hits: 30%, repair: exponential(58h)}
measure: {to: 1y, report: [P(loss)]}
study:
  variants:
    once-counted: {systems.array.estimate: runs, faults.batch.at: 1d, measure.report: [P(loss), count(failure)]}
    once-rare: {faults.batch: {at: 1d, hits: 0.03%}}
    ten-arrays: {systems.array.arrays: 10, faults.batch.every: exponential(100y)}
    local-groups: {systems.array: {checks: 4, groups: 2}, faults.batch: {every: exponential(10y), hits: 0.05%, repair: 1h}}
    wear-counted:
      systems.array.estimate: runs
      faults.batch: {every: exponential(2000h), hits: 20%, repair: exponential(200h)}
      faults.wear: {fail: each(disk), life: exponential(4000h), repair: exponential(100h)}
      measure.report: [P(loss), mtbf(loss)]
    wear-exact:
      systems.array.estimate: exact
      faults.batch: {every: exponential(10y), hits: 0.03%}
      faults.wear: {fail: each(disk), life: exponential(1000000h), repair: exponential(24h)}
    wear-sampled:
      faults.batch: {every: exponential(10y), hits: 0.03%}
      faults.wear: {fail: each(disk), life: exponential(1000000h), repair: exponential(24h)}
  replications: 4000
reference:
  - {variants: [once-counted, once-rare], measure: P(loss), formula: "at-least(systems.array.checks + 1, systems.array.disks, faults.batch.hits)", relative: 7%, source: binomial tail, origin: closed-form}
  - {variants: once-counted, measure: count(failure), formula: "systems.array.disks * faults.batch.hits", relative: 4%, source: binomial mean, origin: closed-form}
  - {variants: ten-arrays, measure: P(loss), formula: "1 - exp(-(1 - power(1 - at-least(4, systems.array.disks, faults.batch.hits), systems.array.arrays)) / 100)", relative: 4%, source: "1 − exp(−λT (1 − (1 − q)^N))", origin: closed-form}
  - {variants: local-groups, measure: P(loss), formula: "(at-least(5, 10, faults.batch.hits) + 30 * power(faults.batch.hits, 4) * power(1 - faults.batch.hits, 6)) / 10", relative: 4%, source: "LRC(6,2,2) loses data with 30 of the 210 sets of four", origin: closed-form}
  - {variants: wear-counted, measure: P(loss), formula: "0.644096", relative: 5%, source: Markov chain, origin: closed-form}
  - {variants: wear-counted, measure: mtbf(loss), formula: "8540.92h", relative: 7%, source: Markov chain, origin: closed-form}
  - {variants: wear-exact, measure: P(loss), formula: "4.981616e-13", relative: 0.001%, source: Markov chain, origin: closed-form}
  - {variants: wear-sampled, measure: P(loss), formula: "4.981616e-13", relative: 5%, source: Markov chain, origin: closed-form}
mutant:
  two-more-disks: {systems.array.disks: 12}
  other-share: {faults.batch.hits: 10%}
