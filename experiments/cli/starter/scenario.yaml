title: A primary that forgets
lesson: |
  One machine, the primary, keeps all values. The others forward requests. This is
  simple and fast, and the store is linearizable until the primary crashes. But the
  values are in memory only. After a crash, the primary starts again without them,
  and clients read nothing where there was a value.

  This bug is there for you to fix. Let the primary save its values with
  env.Keep, and acknowledge a write only once it is saved. Then expect
  linearizable(store).

sites:   {A: 3}
links:   {default: "lognormal(5ms, 0.4)", local: "lognormal(1ms, 0.3)"}
systems: {store: {kind: single}}
load:    {users: {calls: store, open: 50/s, deadline: 1s, reads: 70%, keys: uniform(5)}}
faults:  {bounce: {crash: store.A1, at: 5s, for: 1s}}
measure: {to: 10s}
study:   {replications: 5}
expect:  [not linearizable(store), yield(users, before bounce) = 100%]
