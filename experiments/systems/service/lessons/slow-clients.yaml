title: A few slow clients take all threads
conclusion: "An attacker's ten slow requests per second held so many threads that only {none: yield(users)} of legitimate requests succeeded. With a header timeout of 10 s, {timeout: yield(users)} did."
lesson: |
  A server has 200 threads, one for each connection, and no queue. Its users keep
  50 of them busy. An attacker opens ten connections a second, and takes 30 s to
  send each request. This is Slowloris. It needs hardly any bandwidth, but it
  needs 10 · 30 = 300 threads.

  none        Users and attacker together need 350 threads. By Erlang's loss
              formula, 43% of all requests find none free.
  rate-limit  A limit for each client does not help. It counts whole requests, and
              by then the thread has been held for 30 s.
  timeout     The server closes a connection whose request is still incomplete
              after 10 s. The attacker now holds 100 threads, and the total of 150
              is below the limit. An attacker who opens three times as many
              connections wins again.
  buffer      A proxy such as nginx reads each request first. It needs no thread
              for a connection, and forwards only complete requests.

  Adding machines costs you much more than adding slow connections costs the
  attacker. Do not let a client decide for how long it holds a scarce resource.
links: {default: 1ms}
systems:
  web: {kind: service, threads: 200, queue: 0, service: exponential(500ms)}
load:
  users: {calls: web, open: 100/s, deadline: 10s}
  loris: {calls: web, open: 10/s, users: 1, slow: "uniform(20s, 40s)", deadline: 45s, flood: true}
measure:
  from: 40s
  to: 120s
  report: [yield(users), utilisation(web)]
study:
  variants:
    none: {}
    rate-limit: {systems.web.rate-limit: {rate: 5/s, burst: 10, per-user: true}}
    timeout: {systems.web.header-timeout: 10s}
    buffer: {systems.web.buffer: true}
  replications: 4
  primary: yield(users)
expect:
  none: ["yield(users) >= 45%", "yield(users) <= 70%"]
  rate-limit: ["yield(users) <= 70%"]
  timeout: ["yield(users) >= 99%"]
  buffer: ["yield(users) >= 99%", "utilisation(web) <= 30%"]
figures:
  - {kind: timeline, y: yield(users), by: variant, title: Legitimate requests that succeed}
  - {kind: timeline, y: utilisation(web), by: variant, title: Busy threads}
labels:
  variants:
    none: No protection
    rate-limit: Limit per client
    timeout: Header timeout
    buffer: Buffering proxy
  load: {users: users, loris: attacker}
