title: Failovers of real Redis, PostgreSQL and MongoDB
lesson: |
  The primary of three real servers was killed or frozen while one client wrote to it. Each
  expected value is the median time until the next acknowledged write. A row's name has the
  product's time-out and, where it can be set, the interval of its heartbeats.

  A row counts as fitted if its trials were known when the product's waits were chosen.
  docs/evidence/validation.md has the method, and .ci/long failovers measures Redis and PostgreSQL again.
links: {default: 100us}
systems: {db: {kind: redis, replicas: 3}}
load: {writer: {calls: db, closed: {clients: 1, think: 100ms}, reads: 0%, deadline: 1s}}
measure: {to: 2m, report: ["rto(writer, it)"]}
study:
  variants:
    redis-1s-kill: {faults.it: &kill {kill: db.leader, at: 10s, life: "uniform(0s, 20s)"}, systems.db: &redis-1s {kind: redis, settings: {down-after-milliseconds: 1000}}}
    redis-1s-freeze: {faults.it: &freeze {pause: db.leader, at: 10s, life: "uniform(0s, 20s)"}, systems.db: *redis-1s}
    redis-3s-kill: {faults.it: *kill, systems.db: &redis-3s {kind: redis, settings: {down-after-milliseconds: 3000}}}
    redis-3s-freeze: {faults.it: *freeze, systems.db: *redis-3s}
    redis-5s-kill: {faults.it: *kill, systems.db: &redis-5s {kind: redis, settings: {down-after-milliseconds: 5000}}}
    redis-5s-freeze: {faults.it: *freeze, systems.db: *redis-5s}
    redis-10s-kill: {faults.it: *kill, systems.db: &redis-10s {kind: redis, settings: {down-after-milliseconds: 10000}}}
    redis-10s-freeze: {faults.it: *freeze, systems.db: *redis-10s}
    redis-30s-kill: {faults.it: *kill, systems.db: &redis-30s {kind: redis, settings: {down-after-milliseconds: 30000}}}
    redis-30s-freeze: {faults.it: *freeze, systems.db: *redis-30s}
    postgres-20s-2s-kill: {faults.it: *kill, systems.db: &postgres-20s-2s {kind: postgres, settings: {ttl: 20, loop_wait: 2, retry_timeout: 3}}}
    postgres-20s-2s-freeze: {faults.it: *freeze, systems.db: *postgres-20s-2s}
    postgres-20s-5s-kill: {faults.it: *kill, systems.db: &postgres-20s-5s {kind: postgres, settings: {ttl: 20, loop_wait: 5, retry_timeout: 5}}}
    postgres-20s-5s-freeze: {faults.it: *freeze, systems.db: *postgres-20s-5s}
    postgres-24s-7s-kill: {faults.it: *kill, systems.db: &postgres-24s-7s {kind: postgres, settings: {ttl: 24, loop_wait: 7, retry_timeout: 4}}}
    postgres-24s-7s-freeze: {faults.it: *freeze, systems.db: *postgres-24s-7s}
    postgres-30s-10s-kill: {faults.it: *kill, systems.db: &postgres-30s-10s {kind: postgres, settings: {ttl: 30, loop_wait: 10, retry_timeout: 10}}}
    postgres-30s-10s-freeze: {faults.it: *freeze, systems.db: *postgres-30s-10s}
    postgres-60s-10s-kill: {faults.it: *kill, systems.db: &postgres-60s-10s {kind: postgres, settings: {ttl: 60, loop_wait: 10, retry_timeout: 10}}}
    postgres-60s-10s-freeze: {faults.it: *freeze, systems.db: *postgres-60s-10s}
    mongodb-2s-500ms-kill: {faults.it: *kill, systems.db: &mongodb-2s-500ms {kind: mongodb, settings: {electionTimeoutMillis: 2000, heartbeatIntervalMillis: 500}}}
    mongodb-2s-500ms-freeze: {faults.it: *freeze, systems.db: *mongodb-2s-500ms}
    mongodb-3s-2s-kill: {faults.it: *kill, systems.db: &mongodb-3s-2s {kind: mongodb, settings: {electionTimeoutMillis: 3000, heartbeatIntervalMillis: 2000}}}
    mongodb-3s-2s-freeze: {faults.it: *freeze, systems.db: *mongodb-3s-2s}
    mongodb-5s-1s-kill: {faults.it: *kill, systems.db: &mongodb-5s-1s {kind: mongodb, settings: {electionTimeoutMillis: 5000, heartbeatIntervalMillis: 1000}}}
    mongodb-5s-1s-freeze: {faults.it: *freeze, systems.db: *mongodb-5s-1s}
    mongodb-10s-500ms-kill: {faults.it: *kill, systems.db: &mongodb-10s-500ms {kind: mongodb, settings: {electionTimeoutMillis: 10000, heartbeatIntervalMillis: 500}}}
    mongodb-10s-500ms-freeze: {faults.it: *freeze, systems.db: *mongodb-10s-500ms}
    mongodb-10s-2s-kill: {faults.it: *kill, systems.db: &mongodb-10s-2s {kind: mongodb, settings: {electionTimeoutMillis: 10000, heartbeatIntervalMillis: 2000}}}
    mongodb-10s-2s-freeze: {faults.it: *freeze, systems.db: *mongodb-10s-2s}
    mongodb-15s-1s-kill: {faults.it: *kill, systems.db: &mongodb-15s-1s {kind: mongodb, settings: {electionTimeoutMillis: 15000, heartbeatIntervalMillis: 1000}}}
    mongodb-15s-1s-freeze: {faults.it: *freeze, systems.db: *mongodb-15s-1s}
    mongodb-20s-2s-kill: {faults.it: *kill, systems.db: &mongodb-20s-2s {kind: mongodb, settings: {electionTimeoutMillis: 20000, heartbeatIntervalMillis: 2000}}}
    mongodb-20s-2s-freeze: {faults.it: *freeze, systems.db: *mongodb-20s-2s}
  replications: 100
reference:
  - {variants: redis-1s-kill, measure: "rto(writer, it)", expected: 2.27s, tolerance: 500ms, source: "Redis 7.0.15, 12 trials", fitted: takeover.takes}
  - {variants: redis-1s-freeze, measure: "rto(writer, it)", expected: 2.86s, tolerance: 500ms, source: "Redis 7.0.15, 12 trials", fitted: takeover.takes}
  - {variants: redis-3s-kill, measure: "rto(writer, it)", expected: 4.33s, relative: 15%, source: "Redis 7.0.15, 30 trials", origin: measured}
  - {variants: redis-3s-freeze, measure: "rto(writer, it)", expected: 5.00s, relative: 15%, source: "Redis 7.0.15, 30 trials", origin: measured}
  - {variants: redis-5s-kill, measure: "rto(writer, it)", expected: 6.30s, relative: 15%, source: "Redis 7.0.15, 12 trials", fitted: takeover.takes}
  - {variants: redis-5s-freeze, measure: "rto(writer, it)", expected: 6.71s, relative: 15%, source: "Redis 7.0.15, 12 trials", fitted: takeover.takes}
  - {variants: redis-10s-kill, measure: "rto(writer, it)", expected: 11.00s, relative: 15%, source: "Redis 7.0.15, 12 trials", fitted: takeover.takes}
  - {variants: redis-10s-freeze, measure: "rto(writer, it)", expected: 11.62s, relative: 15%, source: "Redis 7.0.15, 12 trials", fitted: takeover.takes}
  - {variants: redis-30s-kill, measure: "rto(writer, it)", expected: 31.09s, relative: 15%, source: "Redis 7.0.15, 6 trials", fitted: takeover.takes}
  - {variants: redis-30s-freeze, measure: "rto(writer, it)", expected: 31.98s, relative: 15%, source: "Redis 7.0.15, 6 trials", fitted: takeover.takes}
  - {variants: postgres-20s-2s-kill, measure: "rto(writer, it)", expected: 19.56s, relative: 15%, source: "Patroni 3.0.2, 6 trials", fitted: takeover.takes}
  - {variants: postgres-20s-2s-freeze, measure: "rto(writer, it)", expected: 21.62s, relative: 15%, source: "Patroni 3.0.2, 6 trials", fitted: takeover.takes}
  - {variants: postgres-20s-5s-kill, measure: "rto(writer, it)", expected: 18.10s, relative: 15%, source: "Patroni 3.0.2, 6 trials", fitted: takeover.takes}
  - {variants: postgres-20s-5s-freeze, measure: "rto(writer, it)", expected: 20.29s, relative: 15%, source: "Patroni 3.0.2, 6 trials", fitted: takeover.takes}
  - {variants: postgres-24s-7s-kill, measure: "rto(writer, it)", expected: 20.87s, relative: 15%, source: "Patroni 3.0.2, 10 trials", origin: measured}
  - {variants: postgres-24s-7s-freeze, measure: "rto(writer, it)", expected: 23.29s, relative: 15%, source: "Patroni 3.0.2, 10 trials", origin: measured}
  - {variants: postgres-30s-10s-kill, measure: "rto(writer, it)", expected: 27.49s, relative: 15%, source: "Patroni 3.0.2, 6 trials", fitted: takeover.takes}
  - {variants: postgres-30s-10s-freeze, measure: "rto(writer, it)", expected: 28.81s, relative: 15%, source: "Patroni 3.0.2, 6 trials", fitted: takeover.takes}
  - {variants: postgres-60s-10s-kill, measure: "rto(writer, it)", expected: 55.41s, relative: 15%, source: "Patroni 3.0.2, 6 trials", fitted: takeover.takes}
  - {variants: postgres-60s-10s-freeze, measure: "rto(writer, it)", expected: 58.27s, relative: 15%, source: "Patroni 3.0.2, 6 trials", fitted: takeover.takes}
  - {variants: mongodb-2s-500ms-kill, measure: "rto(writer, it)", expected: 2.23s, tolerance: 500ms, source: "MongoDB 8.3.7, 6 trials", fitted: the waits of takeover}
  - {variants: mongodb-2s-500ms-freeze, measure: "rto(writer, it)", expected: 13.47s, relative: 15%, source: "MongoDB 8.3.7, 12 trials", fitted: the waits of takeover}
  - {variants: mongodb-3s-2s-kill, measure: "rto(writer, it)", expected: 3.27s, tolerance: 500ms, source: "MongoDB 8.3.7, 30 trials", origin: measured}
  - {variants: mongodb-3s-2s-freeze, measure: "rto(writer, it)", expected: 15.18s, relative: 15%, source: "MongoDB 8.3.7, 12 trials", origin: measured}
  - {variants: mongodb-5s-1s-kill, measure: "rto(writer, it)", expected: 5.42s, relative: 15%, source: "MongoDB 8.3.7, 6 trials", fitted: the waits of takeover}
  - {variants: mongodb-5s-1s-freeze, measure: "rto(writer, it)", expected: 15.14s, relative: 15%, source: "MongoDB 8.3.7, 12 trials", fitted: the waits of takeover}
  - {variants: mongodb-10s-500ms-kill, measure: "rto(writer, it)", expected: 10.54s, relative: 15%, source: "MongoDB 8.3.7, 6 trials", fitted: the waits of takeover}
  - {variants: mongodb-10s-500ms-freeze, measure: "rto(writer, it)", expected: 20.76s, relative: 15%, source: "MongoDB 8.3.7, 12 trials", fitted: the waits of takeover}
  - {variants: mongodb-10s-2s-kill, measure: "rto(writer, it)", expected: 11.38s, relative: 15%, source: "MongoDB 8.3.7, 6 trials", fitted: the waits of takeover}
  - {variants: mongodb-10s-2s-freeze, measure: "rto(writer, it)", expected: 20.10s, relative: 15%, source: "MongoDB 8.3.7, 6 trials", fitted: the waits of takeover}
  - {variants: mongodb-15s-1s-kill, measure: "rto(writer, it)", expected: 16.34s, relative: 15%, source: "MongoDB 8.3.7, 6 trials", origin: measured}
  - {variants: mongodb-15s-1s-freeze, measure: "rto(writer, it)", expected: 22.73s, relative: 15%, source: "MongoDB 8.3.7, 12 trials", origin: measured}
  - {variants: mongodb-20s-2s-kill, measure: "rto(writer, it)", expected: 21.52s, relative: 15%, source: "MongoDB 8.3.7, 6 trials", fitted: the waits of takeover}
  - {variants: mongodb-20s-2s-freeze, measure: "rto(writer, it)", expected: 24.28s, relative: 15%, source: "MongoDB 8.3.7, 12 trials", fitted: the waits of takeover}
  - {variants: [redis-5s-kill, redis-5s-freeze], measure: "rto(writer, it)", expected: 6.8s, tolerance: 800ms, source: "Redis 7.0, ten earlier trials of 6.5 to 7.1 s", fitted: takeover.takes}
mutant:
  slow-takeover: {systems.db.takeover.takes: 20s}
  instant-takeover: {systems.db.takeover: {takes: 0s, probe: 0s, catch-up: 0s, linger: 0s}}
