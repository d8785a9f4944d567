title: One machine keeps all values
lesson: |
  All values are on the first machine. While it is down nobody is served, and
  nothing is lost: what was acknowledged is on its disk.
sites:   {A: 3}
systems: {store: {kind: sample}}
load:    {users: {calls: store, open: 50/s, keys: uniform(5)}}
faults:  {bounce: {crash: store.A1, at: 5s, for: 2s}}
measure: {to: 12s}
study:   {replications: 3, primary: yield(users)}
expect:  [linearizable(store), "lost(store) = 0", "count(gave-up, store) >= 1", "unsure(store) >= 1%", "yield(users, during bounce) <= 10%", "yield(users, before bounce) = 100%"]
