title: A primary that forgets
lesson: |
  One machine keeps all values; the others pass requests on. That is simple,
  fast and linearizable for as long as the primary lives. But its values are in
  memory only: after a crash it comes back empty and goes on as if nothing had
  happened. A client who reads then is told something that is no longer true.

  The weakness is planted. Mend it: let the primary keep its values on
  env.Disk() and answer a write when it is synced. Then expect linearizable.

sites:   {A: 3}
links:   {default: "lognormal(5ms, 0.4)", local: "lognormal(1ms, 0.3)"}
systems: {store: {kind: single}}
load:    {users: {calls: store, open: 50/s, deadline: 1s, reads: 70%, keys: uniform(5)}}
faults:  {bounce: {crash: store.A1, at: 5s, for: 1s}}
measure: {to: 10s}
study:   {replications: 5}
expect:  [not linearizable(store), yield(users, before bounce) = 100%]
