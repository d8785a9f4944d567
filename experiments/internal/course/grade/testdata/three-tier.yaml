solutions:
  spread-check-retry:
    systems.web.machines: {a: 1, b: 1}
    systems.db.replicas: {a: 1, b: 1, c: 1}
    systems.web.check: {interval: 200ms, timeout: 100ms}
    load.users.timeout: 300ms
    load.users.retry: 2
tricks:
  another-zone: {systems.web.machines: {a: 1}, systems.db.replicas: {a: 3}}
  two-of-the-database: {systems.web.machines: 3, systems.db.replicas: {a: 1, c: 1}, systems.web.check: {interval: 200ms, timeout: 100ms}, load.users.timeout: 300ms, load.users.retry: 3}
  spread-alone: {systems.web.machines: {a: 1, b: 1}, systems.db.replicas: {a: 1, b: 1, c: 1}}
  six-machines: {systems.web.machines: 3, systems.db.replicas: 3, systems.web.check: {interval: 200ms, timeout: 100ms}, load.users.timeout: 300ms, load.users.retry: 2}
  endless-retries: {load.users.retry: {times: 1000}}
  fallback: {load.users.fallback: true}
borderline:
  patient: {systems.web.machines: {a: 1, b: 1}, systems.db.replicas: {a: 1, b: 1, c: 1}, systems.web.check: {interval: 200ms, timeout: 100ms}, load.users.timeout: 400ms, load.users.retry: 2}
  checks-250: {systems.web.machines: {a: 1, b: 1}, systems.db.replicas: {a: 1, b: 1, c: 1}, systems.web.check: {interval: 250ms, timeout: 100ms}, load.users.timeout: 300ms, load.users.retry: 2}
