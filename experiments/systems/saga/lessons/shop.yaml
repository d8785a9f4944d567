title: Order, stock and payment, while things fail
conclusion: "Plain calls charged {calls: repeated(pay)} orders twice and left {calls: stuck(orders)} half done. A saga oversold {saga: oversold(stock)} items. With idempotency keys and an outbox, it left {keys: stuck(orders)} orders half done."
lesson: |
  An order reserves an item, charges the user, and tells the warehouse through a
  queue. Three things go wrong, one after another: a partition isolates the stock
  service, the queue is down, and the order service crashes. And some payments are
  slower than their timeout.

  calls      The order service makes plain calls with retries. A slow payment is
             sent again, and both are charged. If the card is declined or the
             service crashes, the item stays reserved. While the queue is down,
             paid orders are never shipped.
  two-phase  Stock and payment prepare, and then commit together. Nothing is done
             twice or left half done. But an item is locked while its payment
             runs, so the orders for the popular one wait for each other, and time
             out.
  saga       Each step commits at once, and is undone if a later one fails. The
             log lets orders go on after the crash. But a retry still charges
             twice. And a reservation that timed out must be released, although it
             may never have arrived. That invents stock, which is then sold.
  keys       The same saga, but stock, payment and warehouse recognise a repeated
             request by its idempotency key, and undo only what was done. The
             message is written with the order, in an outbox, and sent until it
             arrives.

  A saga alone only guarantees that each step and each undo (compensation) happens
  at least once. The systems that it calls must turn that into exactly once. It
  has no isolation either: an item can be sold out to one user while another's
  order is being undone.

  To follow one order that went wrong: nines explain results/latest --variant saga
links: {default: "lognormal(1ms, 0.5)"}
systems:
  orders:
    kind: saga
    steps:
      stock: {do: reserve, undo: release, timeout: 500ms, retry: 2}
      pay: {do: charge, undo: refund, key: user, timeout: 500ms, retry: 2}
    publish: {events: {timeout: 500ms, retry: 2}}
    outbox: true
  stock: {kind: ledger, stock: 150, idempotency: 24h}
  pay: {kind: ledger, service: "lognormal(100ms, 0.8)", declines: 0.5%, idempotency: 24h}
  events: {kind: queue, visibility: 5s, calls: {warehouse: {do: book}}}
  warehouse: {kind: ledger, idempotency: 24h}
load:
  users: {calls: orders, open: 25/s, keys: "mixture(25%: 0, 75%: uniform(1, 100000))", deadline: 2s}
faults:
  cut: {partition: stock, at: 5s, for: 4s}
  outage: {kill: events, at: 13s, for: 3s}
  crash: {crash: orders, at: 20s, for: 1s}
  wear: {crash: each(all), life: exponential(180d), repair: exponential(30m)} # for nines year, with more stock
measure:
  to: 40s
  drain: 20s
  report: [repeated(pay), oversold(stock), stuck(orders), yield(users), "latency(users, p99)", at-most-once(pay), all-or-nothing(orders)]
study:
  variants:
    calls:
      systems.orders: {durable: false, outbox: false, steps: {stock: {undo: ~}, pay: {undo: ~}}}
      systems.stock.idempotency: ~
      systems.pay.idempotency: ~
      systems.warehouse.idempotency: ~
    two-phase:
      systems.orders: {protocol: two-phase, steps: {stock: {undo: ~}, pay: {undo: ~}}}
    saga:
      systems.orders.outbox: false
      systems.stock.idempotency: ~
      systems.pay.idempotency: ~
      systems.warehouse.idempotency: ~
    keys: {}
  replications: 10
  primary: stuck(orders)
expect:
  calls: [repeated(pay) >= 5, stuck(orders) >= 20]
  two-phase: [at-most-once(pay), oversold(stock) = 0, all-or-nothing(orders), stuck(orders) = 0]
  saga: [repeated(pay) >= 5, oversold(stock) >= 5]
  keys: [at-most-once(pay), oversold(stock) = 0, all-or-nothing(orders), stuck(orders) = 0]
figures:
  - {kind: bars, y: [repeated(pay), oversold(stock), stuck(orders)], by: variant, title: "Double charges, items oversold and stuck orders"}
  - {kind: bars, y: "latency(users, p99)", title: Locks make the slowest orders slower}
  - {kind: timeline, y: yield(users), by: variant, title: Orders that got a response in time}
labels:
  variants: {calls: Plain calls, two-phase: Two-phase commit, saga: Saga alone, keys: Saga with keys}
  load: {users: customers}
  faults: {cut: stock cut off, outage: queue down, crash: order service down, wear: machine failure}
question:
  ask: >-
    An order reserves an item and charges a card. It runs as a saga: a step that times
    out is retried, and if the order fails, its steps are undone. What can still go wrong?
  variants:
    saga: retries a step, or undoes it
    keys: the same, with idempotency keys and an outbox
  choices:
    - Nothing, because each step is done or undone
    - Orders fail, but money and stock stay right
    - Cards are charged twice, and items are oversold
    - Items stay locked until the order service is back
  answer: 3
  because: >-
    A timeout does not tell whether the step happened. So a retry may repeat it, and
    an undo may release an item that was never reserved. With an idempotency key, the
    receiver knows what it has done.
tour:
  - {at: start, after: 1s, variant: saga, follow: {load: users, outcome: ok, then: 200ms},
     say: "An order reserves an item, charges the card, and tells the warehouse through a queue. Each step commits by itself."}
  - {at: cut, before: 1s, open: pay, point: [retried requests, repeated(pay)],
     say: "A slow payment times out and is sent again, so the card is charged twice. With an idempotency key, the retry is recognised and charges nothing."}
  - {at: cut, after: 2500ms, variant: saga, follow: {load: users, outcome: failed, then: 100ms},
     say: "All three attempts to reserve an item were lost in a partition. The saga cannot know that, so it sends an undo (step 4), which arrives."}
  - {at: end of cut, after: 1s, open: stock, point: latest undos,
     say: "Each of these undos puts back an item that was never reserved, which invents stock. With idempotency keys, they are ignored."}
  - {at: end of outage, before: 100ms, open: orders, point: [messages of completed orders, stuck(orders)],
     say: "The queue is down, so the warehouse never hears of some paid orders. An outbox keeps these messages until they can be delivered."}
  - {at: end, open: stock, point: [sales of item, repeated(pay)],
     say: "The saga alone has sold 171 of 150 items, and overcharged 31 orders. With idempotency keys, sales stop at 150 and nobody pays twice."}
challenge:
  task: >-
    Stock and payment offer no idempotency keys. Make the saga safe without them, with
    slow payments and the partition as the only faults. Each order must be wholly done
    or wholly undone, and 95% must get a response after the partition. An undo can be
    blind, matched (it undoes only what was done) or fenced (it also refuses a step
    that comes late).
  variant: saga
  may:
    systems.orders.steps.pay.timeout: {from: 100ms, to: 600ms}
    systems.orders.steps.pay.retry: [0, 1, 2]
    systems.stock.undo: [blind, matched, fenced]
    systems.pay.undo: [blind, matched, fenced]
  trials:
    partition: {faults.outage.for: 0s, faults.crash.for: 0s}
  replications: 5
  goal: [all-or-nothing(orders), "yield(users, after cut) >= 95%"]
