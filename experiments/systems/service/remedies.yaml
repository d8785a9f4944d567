# What nines review may try on a service; see docs/reference/definitions.md.

- id: replicas
  title: Run ${system} on 2 machines
  against: [machine, zone, release]
  when: machines = 1 and shares-machines = false
  machines: 2
  cases:
    - {when: key(autoscale) != unset, keys: {autoscale: {min: 2, max: "${key(autoscale.max) max 2}"}}}
    # The balancer that comes with the second machine must not be the next single point of failure.
    - {when: zones = 1 and balancers = 0 and key(balancer) != caller, keys: {balancers: 2}}
  caution: Its machines must keep no state of their own.

# Containers find each other by name. A pair of balancers for each would outnumber the hosts.
- id: guests
  title: Run ${system} on each host
  against: [machine, zone]
  when: machines < host-machines and on-pool = false
  machines: host-machines
  cases:
    - {when: has-users = false and balancers = 0 and key(balancer) = unset, keys: {balancer: caller}}

# Without a further node or zone, a rollout must end an old pod first.
- id: anti-affinity
  title: Require the pods of ${system} to run on different nodes
  against: [machine, release]
  when: gathers = true and machines <= host-machines
  first: true
  keys: {deploy: {anti-affinity: node}}
  cases:
    - {when: machines = host-machines, keys: {deploy: {max-unavailable: 1}}}
  caution: A pod that finds no node of its own stays pending, so the others must carry its load.

- id: zone-anti-affinity
  title: Require the pods of ${system} to run in different zones
  against: [zone]
  when: gathers = true and machines <= zones
  first: true
  keys: {deploy: {anti-affinity: zone}}
  cases:
    - {when: machines = zones, keys: {deploy: {max-unavailable: 1}}}
  caution: A pod that finds no zone of its own stays pending, so the others must carry its load.

# Each zone that gets machines gets a balancer.
- id: spread-balancers
  title: Spread ${system} over ${zones min machines} zones
  against: [balancer]
  when: zones > 1 and machines > 1 and balancers = 1 and key(balancer) = unset
  machines: machines

- id: balancer
  title: Give ${system} a load balancer in each zone
  against: [balancer, zone]
  when: zones > 1 and balancers > 0 and key(balancer) != unset and key(balancer) != each-site
  keys: {balancer: each-site}

- &second-balancer
  id: second-balancer
  title: Add a second load balancer for ${system}
  against: [balancer, machine]
  when: balancers = 1 and symptom = balancer and shares-machines = false
  keys: {balancers: 2}
  caution: Clients must be able to fail over between the load balancers, as with a virtual IP address.

# On shared hosts, the first one may have come with the same remedy.
- <<: *second-balancer
  title: Put two load balancers in front of ${system}
  when: balancers = 1 and shares-machines = true

# Otherwise the loss of a site's balancer takes a DNS failover.
- <<: *second-balancer
  against: [balancer]
  when: key(route.kind) = dns and key(balancers) = unset

- id: concurrent-retries
  title: Let the proxy of ${system} retry more requests at a time
  against: [machine, zone]
  when: machines > 1 and key(forward.concurrent-retries) < 100 and key(forward.retry-on) != []
  keys: {forward: {concurrent-retries: 1000}}
  caution: More retries can add to an overload.

- id: health-check
  title: Add a health check to ${system}
  against: [machine, zone]
  when: machines > 1 and key(check) = unset and key(deploy) = unset or machines > 1 and key(check) = off
  keys: &check {check: {interval: 2s, timeout: 1s, fall: 3, probe: connect}}
  caution: The check must take a failed machine out of rotation, at the load balancer or the caller.

# Kubernetes notices a dead node only after node-grace.
- id: health-check
  title: Add a health check to ${system}
  against: [machine, zone]
  when: machines > 1 and key(check) = unset and key(deploy) != unset and lasting < 50
  keys: *check

- id: quicker-check
  title: Check the health of ${system} every 2s
  against: [machine, zone]
  when: key(check.interval) != unset and key(check.interval) * key(check.fall) > 10s and lasting < 50
  keys: {check: {interval: 2s, timeout: 1s, fall: 3}}
  caution: A machine that stalls for a few seconds is then taken out of rotation.

- id: quicker-dns
  title: Shorten the DNS failover of ${system}
  against: [zone, balancer, machine]
  when: key(route.kind) = dns and key(route.ttl) > 10s or key(route.kind) = dns and key(route.interval) > 10s
  keys: {route: {interval: "${key(route.interval) min 10s}", threshold: "${key(route.threshold) min 3}", ttl: "${key(route.ttl) min 10s}"}}
  caution: Some resolvers keep an address for longer than its TTL.

# A slow or paused machine still takes connections.
- id: request-probe
  title: Check the health of ${system} with a real request
  against: [machine]
  when: machines > 1 and fault = slow or machines > 1 and fault = pause and key(check.probe) = tcp
  keys: {check: {interval: 2s, timeout: "${time-left / 2 min 1s}", probe: request, rise: 5, panic: 50%}}
  caution: An overloaded machine can then fail its health check too.

- id: least-connections
  title: Send each request to the least busy machine of ${system}
  against: [machine]
  when: machines > 1 and fault = slow and key(balance) != least-connections and key(balance) != ip-hash
  keys: {balance: least-connections}

- id: eject
  title: Eject machines of ${system} that fail or are slow
  against: [machine]
  when: machines > 1 and fault != crash and fault != kill and key(eject) = unset
  keys: {eject: {errors: 5, most: 50%}}
  caution: Errors of a dependency can then eject healthy machines.

- id: redispatch
  title: Let the balancer of ${system} retry on another machine
  against: [machine]
  when: machines > 1 and fault = kill and key(redispatch) = false
  keys: {redispatch: true}

- id: headroom
  title: Give ${system} headroom, with ${enough} machines
  against: [machine, zone, release, load]
  when: machines > 1 and enough > machines or enough > 2 and machines = 1
  machines: enough
  cases:
    - {when: key(autoscale) != unset, keys: {autoscale: {min: "${enough}", max: "${key(autoscale.max) max enough}"}}}

# The load that it then gets is unknown: that of an overload, or of a cold cache.
- id: double
  title: Give ${system} headroom, with ${2 * machines} machines
  against: [load, cache]
  when: busy > 10
  machines: 2 * machines
  cases:
    - {when: key(autoscale) != unset, keys: {autoscale: {min: "${2 * machines}", max: "${key(autoscale.max) max 2 * machines}"}}}

- id: readiness
  title: Add a readiness probe to ${system}
  against: [release, machine]
  when: key(deploy.start) != unset and key(deploy.readiness) = unset
  keys: {deploy: {readiness: {period: 5s, probe: connect}}}

- id: pre-stop
  title: Let the pods of ${system} drain before they stop
  against: [release]
  when: key(deploy.pre-stop) <= key(deploy.propagation)
  keys: {deploy: {pre-stop: "${key(deploy.propagation) + 4s}"}}

- id: canary
  title: Release ${system} to a canary first, and roll back automatically
  against: [release]
  when: fault = release and key(deploy.canary) = unset
  keys: {deploy: {canary: {for: 2m}}}
  caution: Releases take longer, and an unrelated outage can roll back a good one.

- id: surge
  title: Start a new pod of ${system} before an old one stops
  against: [release]
  when: fault = release and key(deploy.max-unavailable) != 25% and key(deploy.max-unavailable) != 0
  keys: {deploy: {max-unavailable: 0, max-surge: 25%}}

- id: disruption-budget
  title: Give ${system} a pod disruption budget
  against: [release]
  when: fault = maintenance and key(deploy.budget) = unset
  keys: {deploy: {budget: {max-unavailable: 1}}}

- id: bypass-cache
  title: Let ${system} fall back to ${behind-cache} when ${name} fails
  against: [callee]
  each: calls
  when: behind-cache != unset and key(fallback) != behind-cache
  first: true
  keys: {fallback: "${behind-cache}"}
  caution: The store must then carry the whole load.

- &retry
  id: retry
  title: Let ${system} retry a failed read from ${name} once
  against: [callee]
  each: calls
  when: key(retry) = unset and callee-machines > 1 and key(optional) != true
  keys: {retry: {times: 1, writes: false}}
  caution: Retries add load during an overload.

- <<: *retry
  against: [load]
  when: key(retry) = unset and callee-errs = true
  first: true

# Unlike a time-out, these limits leave a slow call alone.
- id: tcp-timeouts
  title: Set TCP timeouts and keepalive on the connections of ${system} to ${name}
  against: [callee]
  each: calls
  when: passes-deadline = false and key(timeout) = unset and key(tcp) = unset and fault != pause and fault != slow
  first: true
  keys: {tcp: {connect-timeout: 2s, user-timeout: 10s, keepalive: {idle: 5s, interval: 5s}}}
  caution: They do not end a call to a frozen process.

# A pool is written under pools, or in a call.
- &lifetime
  id: connection-lifetime
  title: Renew the connections of ${system} to ${name} every minute
  against: [callee]
  each: pools
  when: callee-route = dns and key(max-age) = unset or callee-route = dns and key(max-age) > 1m
  first: true
  keys: {max-age: 1m}
  caution: Each new connection costs a handshake.

- <<: *lifetime
  each: calls
  when: callee-route = dns and key(pool.size) != unset and key(pool.max-age) = unset or callee-route = dns and key(pool.max-age) > 1m
  keys: {pool: {max-age: 1m}}

- &read-only
  id: reject-read-only
  title: Let ${system} close a connection to ${name} after a read-only error
  against: [callee]
  each: pools
  when: callee-binds = true and key(reject-read-only) != true
  first: true
  keys: {reject-read-only: true}

- <<: *read-only
  each: calls
  when: callee-binds = true and key(pool.size) != unset and key(pool.reject-read-only) != true
  keys: {pool: {reject-read-only: true}}

# Calls that hang take the threads of requests that do not need them.
- id: breaker
  title: Put a circuit breaker on the calls of ${system} to ${name}
  against: [callee]
  each: calls
  when: threads != unset and key(breaker) = unset and lasting > 20
  keys: {breaker: {preset: gobreaker, wait: 10s}}
  caution: A few failures in a row then stop all of these calls for a while.
