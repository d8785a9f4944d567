# What nines review may try on a store with quorums; see docs/reference/definitions.md.

- id: copies
  title: Keep 3 replicas of the data of ${system}
  against: [machine, zone, loss]
  when: machines > 2 and key(copies) < 3
  cases:
    - {when: product = cassandra, keys: {settings: {replication_factor: 3}}}
    - {when: given(copies) = true, keys: {copies: 3}}

- id: majority
  title: Let ${system} wait for a majority instead of all replicas
  against: [machine, zone]
  when: key(read) = all or key(write) = all or key(read) > 2 or key(write) > 2
  cases:
    - {when: product = cassandra, keys: {settings: {consistency: QUORUM}}}
    - {when: given(read) = true or given(write) = true, keys: {read: quorum, write: quorum}}

- id: local-reads
  title: Read from the local replica of ${system}, and accept stale reads
  against: [zone]
  when: zones > 1 and key(read) != local-one and key(read) != one and key(read) != 1
  last: true
  keys: {read: local-one}
  caution: >-
    This weakens consistency: a read can miss the latest writes, even those of the same user. A replica that is cut off
    serves ever older data.
