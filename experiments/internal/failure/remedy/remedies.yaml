# The remedies for every kind. A kind's own remedies.yaml adds to them; see docs/reference/definitions.md.

# An import gives a container with a restart policy the same keys.
- id: restart-policy
  title: Give ${system} a restart policy
  against: [process]
  first: true
  keys: {supervisor: {start: 1s}}

- id: hosts
  title: Replace the shared machine of ${system} with 3 hosts
  against: [machine, zone]
  when: host-machines = 1 and shares-machines = true
  machines: 3
  caution: Every data store on these hosts becomes replicated.

- id: guests
  title: Run ${system} on each host
  against: [machine, zone]
  when: machines < host-machines and on-pool = false
  machines: host-machines

- id: node
  title: Add a node to ${system}
  against: [machine, zone, release]
  when: runs-pods = true
  machines: machines + 1

- id: replicas
  title: Replicate ${system} over ${zones min 3} zones
  against: [machine, zone]
  when: zones > 1 and machines < 3 and shares-machines = false
  machines: 3

- id: replicas
  title: Replicate ${system} on 3 machines
  against: [machine]
  when: zones = 1 and machines < 3 and shares-machines = false
  machines: 3

# A restart policy acts only when the process exits. With several machines, a health check or a failover is
# quicker. A year cannot be estimated with a limit on restarts.
- id: restart-hung
  title: Let a watchdog restart ${system} after 30s without a response
  against: [machine]
  when: >-
    fault = pause and is-target = true and machines = 1 and key(deploy) = unset and
    key(supervisor.delay) != unset and key(supervisor.hung-after) = unset and key(supervisor.attempts) = unset
  first: true
  keys: {supervisor: {hung-after: 30s}}
  caution: A process that is only busy may then be restarted too.

# The zone has more than its even share.
- id: spread
  title: Spread ${system} over ${zones min machines} zones
  against: [zone]
  when: lost * zones >= machines + zones and lost-zones = 1
  machines: machines

- id: spread
  title: Spread ${system} beyond one region
  against: [zone]
  when: machines > 1 and 2 * lost > machines and lost-zones > 1
  machines: machines

# The caller could do without the answer, if it did not wait for it.
- &timeout
  id: timeout
  title: Give calls from ${system} to ${name} a timeout of ${time-left / 4}
  against: [callee]
  each: calls
  when: waits-long = true and has-way-out = true
  first: true
  keys: {timeout: "${time-left / 4}"}
  caution: A slow call that would have succeeded then fails.

- <<: *timeout
  when: waits-long = true and has-way-out = false
  first: false

# A crashed caller leaves its connections behind, and opens as many again.
- id: server-keepalive
  title: Let ${system} close the connections of crashed clients after a minute
  against: [caller]
  when: fault = crash and key(connections.keepalive) > 1m and 2 * pooled-connections > key(connections.max)
  keys: {connections: {keepalive: 1m}}

- id: slow-disk-handover
  title: Move the leader of ${system} off a disk that has been slow for 30s
  against: [machine]
  when: fault = slow-disk and machines > 1 and has(slow-disk-handover) = true and key(slow-disk-handover) = unset
  keys: {slow-disk-handover: 30s}
  caution: >-
    MongoDB, Patroni and etcd have no such setting: your own monitor must watch the sync time, and run rs.stepDown(),
    patronictl switchover or etcdctl move-leader. In the model it never errs. A faster volume may be simpler.

# A consensus group. The other stores have entries of their own.
- id: local-reads
  title: Read from the local replica of ${system}, and accept stale reads
  against: [machine, zone, load]
  when: >-
    key(reads) = index and zones > 1 and machines > 1 or key(reads) = log and zones > 1 and machines > 1 or
    key(reads) = lease and zones > 1 and machines > 1 or key(reads) = sync and zones > 1 and machines > 1
  last: true
  keys: {reads: local}
  caution: >-
    This weakens consistency: a read can miss the latest writes, even those of the same user. A replica that is cut off
    serves ever older data.
