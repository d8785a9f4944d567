# Every delay is constant, so that exact.txt follows by arithmetic. A message takes 1 ms.
# The users' only request goes to web, which works for 10 ms and calls stock (5 ms). Then it
# calls pay, which is down: two tries of 20 ms, without a pause between them.
links: {default: 1ms, local: 1ms}
systems:
  web:
    kind: service
    machines: 1
    service: 10ms
    calls: {stock: {}, pay: {timeout: 20ms, retry: {times: 1, backoff: none}}}
  stock: {kind: service, machines: 1, service: 5ms}
  pay: {kind: service, machines: 1, service: 5ms}
load: {users: {calls: web, closed: {clients: 1, think: 1s}, reads: 100%, deadline: 1s}}
faults: {down: {crash: pay, at: 500ms}}
measure: {to: 1500ms}
study: {replications: 1}
