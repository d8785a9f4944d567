title: A slow dependency causes a cascading failure
conclusion: 'One slow, optional service took the whole shop down: {none: yield(users, during limp)} of requests succeeded in time. With a shorter timeout ("short"), {short: yield(users, during limp)} did.'
lesson: |
  Three services form a chain: the front end calls the cart, and the cart calls
  payment. Payment is not even necessary. Without it, the cart falls back to "pay
  on delivery". For a minute the payment machines become a hundred times slower.
  They do not crash, so everybody waits for them.

  none      Each cart request holds its thread for a whole second. The first call
            to payment times out after 800 ms, and the second one takes the rest
            of the second. Then comes the fallback, too late: the user no longer
            waits. A cart machine has 40 threads, which is enough for 40 requests
            a second, but 60 arrive. The queue grows, the threads of the front end
            wait for the cart, and no request succeeds. An optional service takes
            two healthy ones down with it.
  bulkhead  Each cart machine makes at most 10 calls to payment at a time. The
            other requests get their fallback at once, and the threads stay free.
            Ten of 60 requests a second wait in vain, so every sixth user times
            out.
  short     The timeout is 100 ms. Payment usually responds in 20 ms, so that is
            enough. The fallback comes in time. This is the best single number to
            change here. It works as long as there are enough threads. Two
            attempts take 0.2 s, so 60 requests a second need 12 of the 40.
  breaker   When half of 100 calls have failed, the cart stops calling payment.
            Every 5 s it tests whether payment is back. The fallback then costs no
            time. Only the requests of the first seconds, and those used for these
            tests, fail.

  A fallback alone is no protection, because it comes after the timeout. It is the
  callers of the slow service that run out of threads.
links: {default: 1ms}
systems:
  front: {kind: service, machines: 2, threads: 40, service: exponential(2ms), calls: {cart: {timeout: 1s}}}
  cart: {kind: service, machines: 2, threads: 40, service: exponential(5ms), calls: {pay: {timeout: 800ms, retry: {times: 1, backoff: none}, fallback: true}}}
  pay: {kind: service, machines: 2, threads: 20, service: exponential(20ms)}
load:
  users: {calls: front, open: 120/s, deadline: 1s}
faults:
  limp: {slow: pay, factor: 100, at: 40s, for: 60s}
measure:
  run: terminating
  to: 150s
  drain: 5s
  report: ["yield(users, during limp)", "yield(users, after limp)", "utilisation(front, during limp)", "utilisation(cart, during limp)"]
study:
  variants:
    none: {}
    bulkhead: {systems.cart.calls.pay.bulkhead: 10}
    short: {systems.cart.calls.pay.timeout: 100ms}
    breaker: {systems.cart.calls.pay.breaker: {wait: 5s}}
  replications: 4
  primary: yield(users, during limp)
expect:
  none:
    - yield(users, during limp) <= 20%
  bulkhead:
    - yield(users, during limp) >= 75%
    - yield(users, during limp) <= 95%
  short:
    - yield(users, during limp) >= 99%
  breaker:
    - yield(users, during limp) >= 90%
    - count(opened, cart) >= 1
figures:
  - {kind: timeline, y: yield(users), by: variant, title: Requests that succeed in time}
  - {kind: timeline, y: utilisation(front), by: variant, title: Busy threads of the front end}
labels:
  variants: {none: Long timeout, bulkhead: Bulkhead, short: Short timeout, breaker: Circuit breaker}
  load: {users: users}
  faults: {limp: payment slowdown}
