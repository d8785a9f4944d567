solutions:
  all-shorter: {systems.store.heartbeat: 200ms, systems.store.detector.timeout: 1600ms, systems.store.lease: 1400ms}
  on-the-sliders: {systems.store.heartbeat: 200ms, systems.store.detector.timeout: 1.5s, systems.store.lease: 1.2s}
tricks:
  no-lease: {systems.store.heartbeat: 200ms, systems.store.detector.timeout: 1600ms, systems.store.lease: 0s}
  hasty: {systems.store.heartbeat: 100ms, systems.store.detector.timeout: 300ms, systems.store.lease: 200ms}
  detector-alone: {systems.store.heartbeat: 200ms, systems.store.detector.timeout: 1600ms}
  never-leased: {systems.store.heartbeat: 1s, systems.store.detector.timeout: 2100ms, systems.store.lease: 1ms}
borderline:
  slow-2200: {systems.store.heartbeat: 200ms, systems.store.detector.timeout: 2200ms, systems.store.lease: 1400ms}
  hasty-1250: {systems.store.heartbeat: 200ms, systems.store.detector.timeout: 1250ms, systems.store.lease: 1000ms}
  rare-beats-1600: {systems.store.heartbeat: 500ms, systems.store.detector.timeout: 1600ms, systems.store.lease: 1400ms}
  short-lease-1600: {systems.store.heartbeat: 200ms, systems.store.detector.timeout: 1600ms, systems.store.lease: 400ms}
  slow-2000: {systems.store.heartbeat: 200ms, systems.store.detector.timeout: 2s, systems.store.lease: 1400ms}
