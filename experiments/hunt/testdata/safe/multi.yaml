# Disks keep their data, so nothing may be lost.
systems:
  likes: {kind: multi, replicas: 3, data: pn-counter, deduplicate: true, anti-entropy: 300ms, replica-timeout: 300ms}
  prices: {kind: multi, replicas: 3, data: lww, send: state, anti-entropy: 500ms}
load:
  fans: {calls: likes, open: 8/s, keys: uniform(10), asks: {increment: 70%, decrement: 30%}, timeout: 200ms, retry: 2}
  clerks: {calls: prices, open: 8/s, keys: uniform(10), asks: {write: 70%, delete: 30%}}
measure: {to: 6s}
expect: [exact-counts(likes), strong-convergence(likes), lost(likes) = 0, "converges(likes, 1.5s)", strong-convergence(prices), lost(prices) = 0, "converges(prices, 1.5s)"]
