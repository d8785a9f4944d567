title: One client floods a service. Does a rate limit help?
conclusion: 'During a flood, {total: yield(users, during attack)} of legitimate requests succeeded with one rate limit shared by all clients ("total"). With a limit per client ("per-user"), {per-user: yield(users, during attack)} did.'
lesson: |
  A service can serve 100 requests a second, and its users need 50. For 20 seconds
  a single client sends 200 more.

  none      The queue grows by 150 requests a second. Soon every response is late,
            and it stays so for long after the flood.
  total     A token bucket lets 80 requests a second pass. That protects the
            service, but not its users: the bucket does not distinguish clients,
            so only 80 in 250 requests pass, for users and flood alike.
  per-user  Each client has a bucket of its own, with 5 tokens a second. The flood
            gets these 5, and no user needs as many.
  botnet    The same limit, but the flood comes from 200 clients. Each stays below
            the limit, so it does nothing.
  priority  The botnet again. The service can tell its users from unknown clients,
            for example because they have logged in. It rejects unknown clients as
            soon as its queue is a third full.

  A rate limit protects users only if it can tell them from the flood.
links: {default: 1ms}
systems:
  api: {kind: service, cores: 2, service: exponential(20ms)}
load:
  users: {calls: api, open: 50/s, users: 100}
  flood: {calls: api, open: 1/s, users: 1, flood: true, surge: {at: 10s, for: 20s, times: 200, name: attack}}
measure:
  to: 50s
  report: ["yield(users, during attack)", "yield(users, after attack)", "limited(api, during attack)"]
study:
  variants:
    none: {}
    total: {systems.api.rate-limit: {rate: 80/s, burst: 20}}
    per-user: {systems.api.rate-limit: {rate: 5/s, burst: 10, per-user: true}}
    botnet: {systems.api.rate-limit: {rate: 5/s, burst: 10, per-user: true}, load.flood.users: 200}
    priority: {systems.api: {queue: 30, shed-at: 33%}, load.flood: {users: 200, priority: low}}
  replications: 4
  primary: yield(users, during attack)
expect:
  none: ["yield(users, during attack) <= 10%", "yield(users, after attack) <= 10%"]
  total: ["yield(users, during attack) >= 25%", "yield(users, during attack) <= 40%", "yield(users, after attack) >= 98%"]
  per-user: ["yield(users, during attack) >= 98%"]
  botnet: ["yield(users, during attack) <= 10%"]
  priority: ["yield(users, during attack) >= 98%"]
figures:
  - {kind: timeline, y: yield(users), by: variant, title: Legitimate requests that succeed in time}
  - {kind: timeline, y: limited(api), by: variant, title: Requests that are rejected}
labels:
  variants:
    none: No limit
    total: One limit for all
    per-user: Limit per client
    botnet: Botnet, limit per client
    priority: Botnet, users first
  load: {users: users, flood: attacker}
  faults: {attack: attack}
