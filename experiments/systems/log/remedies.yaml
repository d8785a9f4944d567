# What nines review may try on a log; see docs/reference/definitions.md.

- id: copies
  title: Keep 3 replicas of the data of ${system}
  against: [machine, zone, loss]
  when: machines > 2 and key(replicas) < 3 or machines > 2 and key(offset-replicas) < 3
  cases:
    - {when: product = kafka, keys: {settings: {replication.factor: 3, offsets.topic.replication.factor: 3}}}
    - {when: given(replicas) = true, keys: {replicas: 3}}
    - {when: given(offset-replicas) = true, keys: {offset-replicas: 3}}

- id: rack-aware
  title: Make the brokers rack-aware, and reassign the partitions
  against: [zone]
  when: key(rack-aware) = false
  keys: {rack-aware: true}

- id: majority
  title: Let ${system} wait for a majority instead of all replicas
  against: [machine, zone]
  when: key(min-insync) > 2 and key(replicas) = unset or key(min-insync) > 2 and key(min-insync) = key(replicas)
  cases:
    - {when: product = kafka, keys: {settings: {min.insync.replicas: "${key(min-insync) / 2 + 1}"}}}
    - {when: given(min-insync) = true, keys: {min-insync: "${key(min-insync) / 2 + 1}"}}

- id: synchronous
  title: Make the replication of ${system} synchronous
  against: [loss]
  when: machines > 2 and key(acks) != all or machines > 2 and key(min-insync) < 2
  cases:
    - {when: product = kafka, keys: {settings: {acks: all, min.insync.replicas: 2}}}
    - {when: product = unset, keys: {acks: all, min-insync: 2}}

- id: controllers
  title: Run 3 controllers for ${system}
  against: [machine, zone]
  count: controllers
  when: given(controllers) = true and 2 * lost >= machines
  machines: 3

- id: spread-consumers
  title: Spread the consumers of ${name} over ${zones min machines} zones
  against: [zone]
  each: groups
  count: consumers
  when: lost * zones >= machines + zones
  machines: machines

- id: consumers
  title: Run ${2 * machines max 2} consumers in the group ${name}
  against: [machine, zone, load]
  each: groups
  count: consumers
  when: machines < 2 or busy > 40
  machines: 2 * machines max 2

- id: quicker-rebalance
  title: Detect a failed consumer of ${name} sooner
  against: [machine, zone]
  each: groups
  when: key(session) > 20s and lasting < 50
  keys: {session: 10s}
  caution: A short stall can then set off a rebalance.

- id: quicker-failover
  title: Detect a failed broker of ${system} sooner
  against: [machine, zone]
  when: machines > 1 and key(broker-session) > 9s and lasting < 50
  detection: broker-session
  cases:
    - {when: product = kafka, keys: {settings: {broker.session.timeout.ms: 9000}}}
    - {when: given(broker-session) = true, keys: {broker-session: 9s}}
