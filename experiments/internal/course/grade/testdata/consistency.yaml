solutions:
  more-often: {systems.store.anti-entropy: 25ms}
tricks:
  single-writes: {systems.store.send: delta}
  single-writes-passed-on-at-once: {systems.store.send: delta, systems.store.anti-entropy: 1ms}
  all-the-time: {systems.store.anti-entropy: 10ms}
