# Faults whose sentences in a story differ.
sites: {A: 3, B: 2}
links: {default: 1ms, A/B: {paths: {north: 1ms, south: 2ms}}}
systems:
  db: {kind: raft}
  array: {kind: raid}
  web: {kind: service, machines: 2, deploy: {}}
  store: {kind: primary}
  fs: {kind: hdfs}
load: {users: {calls: array, open: 100/s, asks: {write: 100%}}}
measure: {to: 1s}
faults:
  wear: {fail: each(disk), life: exponential(1y)}
  f1: {rot: db.A1, at: 900ms}
  f2: {rot: db.A1+db.A2, at: 900ms}
  f3: {rot: array.disk1, at: 900ms}
  f4: {latent-error: db.A1, at: 900ms}
  f5: {partition: [db.A1, db.A2+db.A3, db.B1], hold: true, at: 900ms}
  f6: {partition: [A, B], loss: 50%, at: 900ms}
  f7: {one-way: [db.A1, db.A2], hold: true, at: 900ms}
  f8: {one-way: [db.A1+db.A2, db.A3], at: 900ms}
  f9: {bridge: [db.A1, db.A2+db.A3, db.B1], at: 900ms}
  f10: {bridge: [db.A1+db.A2, db.A3, db.B1, db.B2], loss: 5%, at: 900ms}
  f11: {ring: [db.A1, db.A2+db.A3, db.B1, db.B2], at: 900ms}
  f12: {degrade: db.A1, delay: 1s, at: 900ms}
  f13: {degrade: [A, B], latency: 2, delay: 'lognormal(10ms, 2)', bandwidth: 0.5, loss: 1%, duplicate: 2%, reorder: 3%, corrupt: 4%, at: 900ms}
  f14: {late-message: [db.A1, db.A2], message: none, at: 900ms}
  f15: {dead-path: north, at: 900ms}
  f16: {fail: 'random(1, disk)', at: 900ms}
  f17: {slow-disk: db.A1, at: 900ms}
  f18: {stuck-disk: array.disk2, at: 900ms}
  f19: {dead-disk: db.A1, at: 900ms}
  f20: {full-disk: db.A1, after: 1MiB, at: 900ms}
  f21: {worn-disk: db.A1, after: 1MiB, at: 900ms}
  f22: {lying-sync: db.A1, at: 900ms}
  f23: {lost-writes: db.A1, at: 900ms}
  f24: {misdirected-writes: db.A1, at: 900ms}
  f25: {leak: db.A1, at: 900ms}
  f26: {clock-jump: db.A1+db.A2, at: 900ms}
  f27: {clock-drift: db.A1, at: 900ms}
  f28: {clock-drift: db.A1+db.A2, at: 900ms}
  f29: {kill: db.A1, at: 900ms}
  f30: {kill: db.A2+db.A3, at: 900ms}
  f31: {release: web, errors: 20%, slowdown: 2, fills: 1m, at: 900ms}
  f32: {release: web, broken: image, at: 900ms}
  f33: {errors: web, share: 30%, at: 900ms}
  f34: {maintenance: web, at: 900ms}
  f35: {delete: store, share: 30%, at: 900ms}
  f36: {decommission: fs.A1, at: 900ms}
  late: {late-message: [A, B], at: 0s, for: 800ms}
  never: {late-message: [B, A], at: 0s}
