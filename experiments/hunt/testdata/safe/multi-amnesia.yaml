# These promises hold even if primaries lose their disks.
systems:
  shop: {kind: multi, replicas: 3, data: stock, stock: 8, escrow: true, anti-entropy: 300ms, replica-timeout: 300ms}
  tags: {kind: multi, replicas: 3, data: or-set, anti-entropy: 300ms, replica-timeout: 300ms}
  carts: {kind: multi, replicas: 3, data: siblings, anti-entropy: 300ms, replica-timeout: 300ms}
load:
  buyers: {calls: shop, open: 8/s, keys: uniform(2)}
  editors: {calls: tags, open: 8/s, keys: uniform(4), asks: {add: 50%, remove: 50%}}
  users: {calls: carts, open: 8/s, keys: uniform(3), users: 4, reads: 25%}
faults: {chaos: {monkey: shop+tags+carts, at-once: 6, kinds: [amnesia, crash, pause, partition, one-way, degrade, slow-disk]}}
measure: {to: 6s}
expect: [oversold(shop) = 0, exact-counts(shop), add-wins(tags), exact-siblings(carts), strong-convergence(shop), strong-convergence(tags), strong-convergence(carts),
  "converges(shop, 1.5s)", "converges(tags, 1.5s)", "converges(carts, 1.5s)"]
