title: How often a read misses the write just before it
lesson: |
  Probabilistically bounded staleness (PBS; Bailis et al., VLDB 2012). A key has
  three copies, and reads and writes wait for one. Each read follows its write
  at once. Each key is new, and nothing is repaired.

  In the row ssd, messages take times from the paper's fit for LinkedIn's
  machines with SSDs. In the row slow-writes, all times are exponential: a write
  reaches a copy in 10 ms on average, and other messages take 1 ms. The disk's
  time is chosen so that link and disk add up to exactly this distribution.
sites: {client: 1, data: 3}
links:
  default: "mixture(0.9122: pareto(235us, 10), 0.0878: exponential(602.41us))"
  local: 1ns
systems:
  store: {kind: quorum, replicas: {data: 3}, coordinators: {client: 1}, read: 1, write: 1, hints: off, repair: off, disk: 0s}
load:
  probe:
    calls: store
    script:
      - {at: 1s, site: client, write: 0}
      - {at: 1s, site: client, read: 0}
      - {at: 2s, site: client, write: 1}
      - {at: 2s, site: client, read: 1}
      - {at: 3s, site: client, write: 2}
      - {at: 3s, site: client, read: 2}
      - {at: 4s, site: client, write: 3}
      - {at: 4s, site: client, read: 3}
      - {at: 5s, site: client, write: 4}
      - {at: 5s, site: client, read: 4}
      - {at: 6s, site: client, write: 5}
      - {at: 6s, site: client, read: 5}
      - {at: 7s, site: client, write: 6}
      - {at: 7s, site: client, read: 6}
      - {at: 8s, site: client, write: 7}
      - {at: 8s, site: client, read: 7}
      - {at: 9s, site: client, write: 8}
      - {at: 9s, site: client, read: 8}
      - {at: 10s, site: client, write: 9}
      - {at: 10s, site: client, read: 9}
measure: {to: 11s, report: [stale(probe)]}
study:
  variants:
    ssd: {}
    slow-writes: {links.default: exponential(1ms), systems.store.disk: "mixture(0.1: 0s, 0.9: exponential(10ms))"}
  replications: 8000
reference:
  - {variants: ssd, measure: stale(probe), expected: 2.6%, tolerance: 0.7%, source: "Bailis et al. 2012, LNKD-SSD: 97.4% consistent at t = 0"}
  - {variants: slow-writes, measure: stale(probe), expected: 58%, tolerance: 0.7%, source: "the model of Bailis et al. 2012, recomputed: 42.0% consistent at t = 0; the paper prints 41%"}
mutant:
  reads-two: {systems.store.read: 2}
