solutions:
  in-a-row: {load.users.breaker: {preset: gobreaker, failures: 15, wait: 4s}}
  growing-waits: {load.users.breaker: {probes: 1, window: 60, minimum-calls: 60, failure-rate: 60%, wait: 1s, growth: 2, wait-max: 5s}}
tricks:
  preset: {load.users.breaker: gobreaker}
  other-preset: {load.users.breaker: resilience4j}
  open-for-ever: {load.users.breaker: {preset: gobreaker, failures: 15, wait: 1d}}
  as-long-as-the-outage: {load.users.breaker: {preset: gobreaker, failures: 15, wait: 300s}}
  jumpy: {load.users.breaker: {preset: gobreaker, wait: 4s}}
  no-wait: {load.users.breaker: {preset: gobreaker, failures: 15, wait: 1ms}}
borderline:
  failures-9: {load.users.breaker: {preset: gobreaker, failures: 9, wait: 4s}}
  failures-10: {load.users.breaker: {preset: gobreaker, failures: 10, wait: 4s}}
  failures-11: {load.users.breaker: {preset: gobreaker, failures: 11, wait: 4s}}
  failures-12: {load.users.breaker: {preset: gobreaker, failures: 12, wait: 4s}}
  window-24: {load.users.breaker: {probes: 1, window: 24, minimum-calls: 24, failure-rate: 70%, wait: 4s}}
