solutions:
  just-above-two-beats: {systems.store.detector.timeout: 2200ms}
tricks:
  two-beats: {systems.store.detector.timeout: 2s}
  patient: {systems.store.detector.timeout: 3100ms}
  never: {systems.store.detector.timeout: 10s}
  another-detector: {systems.store.detector.kind: phi}
  more-heartbeats: {systems.store.heartbeat: 100ms}
borderline:
  fixed-2080: {systems.store.detector.timeout: 2080ms}
  fixed-2100: {systems.store.detector.timeout: 2100ms}
  fixed-2300: {systems.store.detector.timeout: 2300ms}
  fixed-2350: {systems.store.detector.timeout: 2350ms}
  fixed-2400: {systems.store.detector.timeout: 2400ms}
  nfd-s: {systems.store.detector: {kind: nfd-s, timeout: 2100ms, threshold: 3}}
