solutions:
  both: {systems.store.hints: coordinator, systems.store.anti-entropy: 3s}
tricks:
  hints-alone: {systems.store.hints: coordinator}
  hints-and-reads: {systems.store.hints: sloppy, systems.store.repair: async}
  anti-entropy-alone: {systems.store.anti-entropy: 3s, systems.store.repair: async}
  all-the-time: {systems.store.anti-entropy: 100ms}
  one-copy: {systems.store.copies: 1}
borderline:
  every-5s: {systems.store.hints: coordinator, systems.store.anti-entropy: 5s}
  every-6s: {systems.store.hints: coordinator, systems.store.anti-entropy: 6s}
  sloppy: {systems.store.hints: sloppy, systems.store.repair: async, systems.store.anti-entropy: 3s}
  every-8s: {systems.store.hints: coordinator, systems.store.anti-entropy: 8s}
