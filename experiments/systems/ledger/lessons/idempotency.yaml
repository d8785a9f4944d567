title: A payment times out. Was the card charged?
conclusion: 'Retries without an idempotency key ("blind") charged {blind: repeat-rate(pay)} of payments twice. That share was {keys: repeat-rate(pay)} with keys, and {expired: repeat-rate(pay)} with keys that expired too soon.'
lesson: |
  A payment takes 1 s on average, and the user's timeout is 3 s. One message in a
  hundred is lost. After a timeout, the user cannot tell whether the request was
  lost, the response was lost, or the payment is only slow. Mostly it is slow.

  give-up   Nobody retries. No card is charged twice, but about 7 in 100 users do
            not know whether they have paid. Most of them have.
  blind     The user tries once more, 5 s later. Nearly all get a response, and
            nearly all who needed the retry are charged twice.
  keys      Both attempts carry the same idempotency key. The service stores its
            response under that key, in one write with the charge. The retry gets
            the stored response, and has no effect.
  new-key   The client makes a new key for each attempt. That is no better than
            having no key.
  expired   The service keeps a key for only 2 s, so most retries find none. The
            retention must be longer than the time to the last retry.

  No protocol can deliver a request exactly once. It can be sent at least once, and
  take effect at most once. Together these are what people mean by exactly once.
links: {default: {latency: 20ms, loss: 1%}}
systems:
  pay: {kind: ledger, service: exponential(1s)}
load:
  users: {calls: pay, open: 20/s, asks: {charge: 100%}, keys: uniform(1000), deadline: 15s,
    timeout: 3s, retry: {times: 1, backoff: constant, base: 5s}}
measure: {to: 60s, report: [repeat-rate(pay), repeated(pay), yield(users), at-most-once(pay)]}
study:
  variants:
    give-up: {load.users.retry: ~}
    blind: {}
    keys: {systems.pay.idempotency: 24h}
    new-key: {systems.pay.idempotency: {per: attempt}}
    expired: {systems.pay.idempotency: 2s}
  replications: 10
  primary: repeat-rate(pay)
expect:
  give-up: [at-most-once(pay), yield(users) <= 95%]
  blind: [repeat-rate(pay) >= 4%, yield(users) >= 98%]
  keys: [at-most-once(pay), yield(users) >= 99%]
  new-key: [repeat-rate(pay) >= 4%]
  expired: [repeat-rate(pay) >= 3%]
figures:
  - {kind: bars, y: repeated(pay), title: "Payments that were charged twice, of about 1,200"}
  - {kind: bars, y: yield(users), title: Users who learned that they have paid}
labels:
  variants:
    give-up: No retries
    blind: Retry without a key
    keys: Idempotency keys
    new-key: New key per attempt
    expired: Keys expire too soon
  load: {users: users}
