title: One bad backend behind a real HAProxy or nginx
lesson: |
  One of three backend processes is killed, frozen, 40 times slower, or answers 500. Each expected
  value is the mean yield of ten real runs in the 25 s after the fault. .ci/long proxies repeats
  them, and experiments/systems/service/testdata/README.md has the settings
  of the proxies.
links: {default: 100us}
systems: {web: {kind: service, machines: 3, cores: 1000, service: exponential(50ms)}}
load: {users: {calls: web, open: 15/s, reads: 70%, deadline: 2s}}
measure: {from: 6s, to: 31s, report: [yield(users)]}
study:
  variants:
    haproxy-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &haproxy {proxy: haproxy}}
    haproxy-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *haproxy}
    haproxy-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *haproxy}
    haproxy-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *haproxy}
    haproxy-httpchk-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &haproxy-httpchk {proxy: haproxy, redispatch: true, check: {probe: connect}}}
    haproxy-httpchk-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *haproxy-httpchk}
    haproxy-httpchk-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *haproxy-httpchk}
    haproxy-httpchk-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *haproxy-httpchk}
    haproxy-deep-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &haproxy-deep {proxy: haproxy, check: {probe: deep, interval: 3s, timeout: 500ms, fall: 4}, forward: {timeout: 1s, retries: 0}}}
    haproxy-deep-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *haproxy-deep}
    haproxy-deep-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *haproxy-deep}
    haproxy-deep-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *haproxy-deep}
    haproxy-retry-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &haproxy-retry {proxy: haproxy, redispatch: true, forward: {timeout: 700ms, retry-on: [connect, reset, timeout, error]}}}
    haproxy-retry-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *haproxy-retry}
    haproxy-retry-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *haproxy-retry}
    haproxy-retry-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *haproxy-retry}
    haproxy-stay-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &haproxy-stay {proxy: haproxy, check: off, forward: {timeout: 700ms, retry-on: [connect, reset, timeout, error]}}}
    haproxy-stay-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *haproxy-stay}
    haproxy-stay-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *haproxy-stay}
    haproxy-stay-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *haproxy-stay}
    haproxy-leastconn-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &haproxy-leastconn {proxy: haproxy, balance: least-connections, redispatch: true, check: {fall: 10}}}
    haproxy-leastconn-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *haproxy-leastconn}
    haproxy-leastconn-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *haproxy-leastconn}
    haproxy-leastconn-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *haproxy-leastconn}
    haproxy-abort-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &haproxy-abort {proxy: haproxy, balance: least-connections, check: off, forward: {cancel: true}}}
    haproxy-abort-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *haproxy-abort}
    haproxy-abort-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *haproxy-abort}
    haproxy-abort-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *haproxy-abort}
    haproxy-late-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &haproxy-late {proxy: haproxy, check: {probe: connect, timeout: 500ms, fall: 5}}}
    haproxy-late-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *haproxy-late}
    haproxy-late-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *haproxy-late}
    haproxy-late-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *haproxy-late}
    haproxy-connect-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &haproxy-connect {proxy: haproxy, check: {probe: deep, interval: 3s, timeout: 500ms}, forward: {connect-timeout: 1s}}}
    haproxy-connect-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *haproxy-connect}
    haproxy-connect-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *haproxy-connect}
    haproxy-connect-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *haproxy-connect}
    nginx-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &nginx {proxy: nginx}}
    nginx-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *nginx}
    nginx-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *nginx}
    nginx-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *nginx}
    nginx-timeout-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &nginx-timeout {proxy: nginx, forward: 1s, eject: {errors: 3, for: 3s}}}
    nginx-timeout-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *nginx-timeout}
    nginx-timeout-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *nginx-timeout}
    nginx-timeout-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *nginx-timeout}
    nginx-500-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &nginx-500 {proxy: nginx, forward: {timeout: 700ms, retry-on: [connect, reset, timeout, error]}, eject: {errors: 5, for: 2s}}}
    nginx-500-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *nginx-500}
    nginx-500-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *nginx-500}
    nginx-500-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *nginx-500}
    nginx-once-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &nginx-once {proxy: nginx, redispatch: false, forward: 1500ms, eject: {errors: 10, for: 1s}}}
    nginx-once-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *nginx-once}
    nginx-once-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *nginx-once}
    nginx-once-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *nginx-once}
    nginx-keep-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &nginx-keep {proxy: nginx, eject: off, forward: {timeout: 1s, retry-on: [connect, reset, timeout, error]}}}
    nginx-keep-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *nginx-keep}
    nginx-keep-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *nginx-keep}
    nginx-keep-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *nginx-keep}
    nginx-leastconn-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &nginx-leastconn {proxy: nginx, balance: least-connections}}
    nginx-leastconn-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *nginx-leastconn}
    nginx-leastconn-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *nginx-leastconn}
    nginx-leastconn-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *nginx-leastconn}
    nginx-ignore-killed: {faults.it: {kill: web.1, at: 6s}, systems.web: &nginx-ignore {proxy: nginx, forward: {timeout: 4s, cancel: false}}}
    nginx-ignore-frozen: {faults.it: {pause: web.1, at: 6s}, systems.web: *nginx-ignore}
    nginx-ignore-slow: {faults.it: {slow: web.1, factor: 40, at: 6s}, systems.web: *nginx-ignore}
    nginx-ignore-errors: {faults.it: {errors: web.1, share: 100%, at: 6s}, systems.web: *nginx-ignore}
  replications: 40
reference:
  - {variants: haproxy-killed, measure: yield(users), expected: 93.3%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-frozen, measure: yield(users), expected: 66.7%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-slow, measure: yield(users), expected: 87.8%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-errors, measure: yield(users), expected: 66.7%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-httpchk-killed, measure: yield(users), expected: 100.0%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-httpchk-frozen, measure: yield(users), expected: 85.0%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-httpchk-slow, measure: yield(users), expected: 87.8%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-httpchk-errors, measure: yield(users), expected: 66.7%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-deep-killed, measure: yield(users), expected: 86.2%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-deep-frozen, measure: yield(users), expected: 74.4%, tolerance: 3%, source: HAProxy 2.6.12, origin: fitted, fitted: the rule of check.late}
  - {variants: haproxy-deep-slow, measure: yield(users), expected: 78.8%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-deep-errors, measure: yield(users), expected: 86.0%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-retry-killed, measure: yield(users), expected: 100.0%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-retry-frozen, measure: yield(users), expected: 100.0%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-retry-slow, measure: yield(users), expected: 100.0%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-retry-errors, measure: yield(users), expected: 100.0%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-stay-killed, measure: yield(users), expected: 66.6%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-stay-frozen, measure: yield(users), expected: 66.7%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-stay-slow, measure: yield(users), expected: 87.8%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-stay-errors, measure: yield(users), expected: 66.6%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-leastconn-killed, measure: yield(users), expected: 100.0%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-leastconn-frozen, measure: yield(users), expected: 99.2%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-leastconn-slow, measure: yield(users), expected: 97.8%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-leastconn-errors, measure: yield(users), expected: 66.1%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-abort-killed, measure: yield(users), expected: 94.3%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-abort-frozen, measure: yield(users), expected: 94.2%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-abort-slow, measure: yield(users), expected: 97.1%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-abort-errors, measure: yield(users), expected: 66.4%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-late-killed, measure: yield(users), expected: 87.9%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-late-frozen, measure: yield(users), expected: 77.1%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-late-slow, measure: yield(users), expected: 86.8%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-late-errors, measure: yield(users), expected: 66.6%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-connect-killed, measure: yield(users), expected: 90.0%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-connect-frozen, measure: yield(users), expected: 87.3%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-connect-slow, measure: yield(users), expected: 87.8%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: haproxy-connect-errors, measure: yield(users), expected: 89.8%, tolerance: 3%, source: HAProxy 2.6.12, origin: measured}
  - {variants: nginx-killed, measure: yield(users), expected: 100.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-frozen, measure: yield(users), expected: 66.6%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-slow, measure: yield(users), expected: 87.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-errors, measure: yield(users), expected: 66.6%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-timeout-killed, measure: yield(users), expected: 100.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-timeout-frozen, measure: yield(users), expected: 99.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-timeout-slow, measure: yield(users), expected: 98.6%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-timeout-errors, measure: yield(users), expected: 66.6%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-500-killed, measure: yield(users), expected: 100.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-500-frozen, measure: yield(users), expected: 98.5%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-500-slow, measure: yield(users), expected: 98.2%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-500-errors, measure: yield(users), expected: 97.7%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-once-killed, measure: yield(users), expected: 94.4%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-once-frozen, measure: yield(users), expected: 93.8%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-once-slow, measure: yield(users), expected: 91.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-once-errors, measure: yield(users), expected: 66.7%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-keep-killed, measure: yield(users), expected: 100.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-keep-frozen, measure: yield(users), expected: 88.7%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-keep-slow, measure: yield(users), expected: 94.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-keep-errors, measure: yield(users), expected: 89.7%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-leastconn-killed, measure: yield(users), expected: 100.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-leastconn-frozen, measure: yield(users), expected: 95.2%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-leastconn-slow, measure: yield(users), expected: 97.4%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-leastconn-errors, measure: yield(users), expected: 66.6%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-ignore-killed, measure: yield(users), expected: 100.0%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-ignore-frozen, measure: yield(users), expected: 94.1%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-ignore-slow, measure: yield(users), expected: 95.9%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
  - {variants: nginx-ignore-errors, measure: yield(users), expected: 66.7%, tolerance: 3%, source: nginx 1.22.1, origin: measured}
mutant:
  blind: {systems.web: {balance: round-robin, redispatch: false, check: off, eject: off, forward: off}}
  retries-all: {systems.web: {redispatch: true, forward: {timeout: 700ms, retries: 2, retry-on: [connect, timeout, error], retry-writes: true}}}
