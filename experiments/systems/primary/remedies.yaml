# What nines review may try on a store with a primary; see docs/reference/definitions.md.

- id: replicas
  title: Replicate ${system} over ${zones min 3} zones
  against: [machine, zone]
  when: zones > 1 and shares-machines = false and machines = 1 or zones > 1 and machines = 2 and lasting > 20 and key(hear) != manager
  machines: 3
  detection: detector.timeout
  caution: &asynchronous With asynchronous replication, a failover can lose the latest writes.

- id: replicas
  title: Replicate ${system} on 3 machines
  against: [machine]
  when: zones = 1 and shares-machines = false and machines = 1 or zones = 1 and machines = 2 and lasting > 20 and key(hear) != manager
  machines: 3
  detection: detector.timeout
  caution: *asynchronous

- id: failover
  title: Turn on automatic failover for ${system}
  against: [machine, zone]
  when: machines > 1 and key(failover) = false
  keys: {failover: true}
  caution: *asynchronous

- id: quicker-failover
  title: Detect a failed primary of ${system} sooner
  against: [machine, zone]
  when: machines > 1 and key(detector.timeout) > 5s and lasting < 50
  detection: detector.timeout
  cases:
    - when: product = postgres and key(detector.timeout) > 20s
      keys: {settings: {ttl: 20, loop_wait: 5, retry_timeout: 5}}
    - {when: product = mysql, keys: {settings: {replica_net_timeout: 5}}}
    - {when: product = redis, keys: {settings: {down-after-milliseconds: 5000}}}
    - {when: product = mongodb, keys: {settings: {electionTimeoutMillis: 5000}}}
    - {when: given(detector) = true, keys: {heartbeat: "${key(heartbeat) min 1s}", detector: {timeout: 5s}}}

- id: quicker-heartbeat
  title: Detect a failed primary of ${system} sooner
  against: [machine, zone]
  when: machines > 1 and key(detector.timeout) = unset and key(heartbeat) > 2s and lasting < 50
  keys: {heartbeat: 1s}
  caution: A short stall can then set off a failover.

- id: shorter-ttl
  title: Shorten the DNS time to live of ${system} to 5s
  against: [machine, zone]
  when: key(route.kind) = dns and key(route.ttl) > 10s
  keys: {route: {ttl: 5s}}

# A write that waits for the only backup stops with it.
- id: spare-replica
  title: Add a replica to ${system}
  against: [machine, zone]
  when: machines = 2 and key(hear) = manager and key(ack) != none and lasting > 20
  machines: 3

- id: promote-behind
  title: Let ${system} promote a standby however far it is behind
  against: [machine, zone]
  when: key(failover-lag) != unset and key(failover-lag) != off and key(ack) = none and given(lag) = true and lasting > 20
  keys: {failover-lag: "off"}
  caution: A failover then loses all the writes that the standby lacks.

- id: majority
  title: Let ${system} wait for a majority instead of all replicas
  against: [machine, zone]
  when: machines > 2 and key(ack) = all or machines > 2 and key(ack) = machines - 1
  keys: {ack: majority}

- id: synchronous
  title: Make the replication of ${system} synchronous
  against: [loss]
  when: machines > 1 and key(ack) = none
  cases:
    - {when: product = postgres, keys: {settings: {synchronous_mode: "on"}}}
    - {when: product = mysql, keys: {settings: {rpl_semi_sync_source_enabled: "on"}}}
    - {when: product = mongodb, keys: {settings: {w: majority}}}
    - {when: given(ack) = true, keys: {ack: majority}}

- id: local-reads
  title: Read from the local replica of ${system}, and accept stale reads
  against: [machine, zone, load]
  when: zones > 1 and machines > 1 and key(reads) != any and lasting > 20
  last: true
  cases:
    - {when: product = mongodb, keys: {settings: {readPreference: nearest}}}
    - {when: product != mongodb or given(reads) = true, keys: {reads: any}}
  caution: >-
    This weakens consistency: a read can miss the latest writes, even those of the same user. A replica that is cut off
    serves ever older data.
