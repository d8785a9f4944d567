# The remedies for every kind. A kind's own remedies.yaml adds to them; see docs/extending/kinds.md.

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
