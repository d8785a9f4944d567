# "What is the system's mean time to failure?", on Computer Science Stack Exchange. A disk lasts
# 6,000,000 hours on average, which is longer than the simulator's clock. Five disks without
# redundancy last a fifth of that, 136.99 years. A mirror that is repaired in 120 hours lasts
# (3λ + μ) / 2λ² = 17,124,315 years, however short the run is.
systems:
  array: {kind: raid, level: 1, disks: 2, fidelity: counters, capacity: 10TB}
faults:
  wear: {fail: each(disk), mttf: 6000000h, mttr: 120h}
measure: {to: 1y}
study:
  replications: 2
  variants:
    mirror: {}
    brief: {measure.to: 1d}
    stripe: {systems.array: {level: 0, disks: 5}}
expect:
  mirror: [mtbf(loss) = 17124315y ± 1000y]
  brief: [mtbf(loss) = 1.50009e11h ± 1e7h]
  stripe: [mtbf(loss) = 1200000h ± 1h]
