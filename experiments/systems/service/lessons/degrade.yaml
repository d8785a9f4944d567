title: "Graceful degradation: skip reviews to keep taking orders"
conclusion: 'During a sale, {none: yield(users, order, during sale)} of orders succeeded. When the shop skipped its optional reviews ("degrade"), {degrade: yield(users, order, during sale)} succeeded, and pages had {degrade: harvest(users, page, during sale)} of their data.'
lesson: |
  A shop shows pages and takes orders, with the same 10 threads. A page calls the
  catalogue (20 ms) and the reviews (150 ms). An order calls payment (50 ms). That
  needs 4.5 threads on a normal day. In a sale there are three times as many
  requests, and they need more than 13.

  none      The reviews are optional, but nothing fails, so the shop waits for
            them. The queue grows, and orders are as late as pages.
  degrade   When a request has waited 100 ms, the machine skips its optional calls
            for 10 s. The rest needs less than 3 threads. Every request succeeds,
            but most pages have only half of their data.
  priority  Pages have a low priority, and are rejected when the queue is half
            full. All orders get through, and each page that is shown is whole.
            But some users get no page.
  adaptive  The machine adapts its concurrency limit, and rejects requests above
            it. Responses arrive in time, but it drops orders as well as pages.

  Availability (`yield`) is the share of requests that succeed in time. `harvest`
  is how complete the responses are (Fox and Brewer, 1999). An overloaded service
  must give up one of them, and can choose which.
links: {default: 1ms}
systems:
  shop:
    kind: service
    threads: 10
    pass-deadline: false # as in most HTTP servers
    endpoints:
      page: {calls: {catalogue: {}, reviews: {optional: true}}}
      order: {do: write, calls: {pay: {}}}
  catalogue: {kind: service, cores: 20, service: 20ms}
  reviews: {like: catalogue, service: 150ms}
  pay: {like: catalogue, service: 50ms}
load:
  users: {calls: shop, open: 30/s, asks: {page: 80%, order: 20%}, surge: {at: 15s, for: 40s, times: 3, name: sale}}
measure:
  to: 80s
  report: ["yield(users, order, during sale)", "yield(users, page, during sale)", "harvest(users, page, during sale)"]
study:
  variants:
    none: {}
    degrade: {systems.shop.degrade: {wait: 100ms, for: 10s}}
    priority: {systems.shop: {queue: 40, shed-at: 50%, endpoints: {page: {priority: low}}}}
    adaptive: {systems.shop.adaptive-limit: vegas}
  replications: 4
  primary: yield(users, order, during sale)
expect:
  none: ["yield(users, order, during sale) <= 25%", "harvest(users, page) >= 95%"]
  degrade: ["yield(users, during sale) >= 99%", "harvest(users, page, during sale) <= 60%", "harvest(users, order) = 100%"]
  priority: ["yield(users, order, during sale) >= 99%", "yield(users, page, during sale) <= 80%", "harvest(users) = 100%"]
  adaptive: ["yield(users, order, during sale) >= 60%", "yield(users, order, during sale) <= 85%"]
figures:
  - {kind: timeline, y: "yield(users, order)", by: variant, title: Orders that succeed in time}
  - {kind: timeline, y: "harvest(users, page)", by: variant, title: How complete the pages are}
labels:
  variants:
    none: No protection
    degrade: Skip optional calls
    priority: Orders before pages
    adaptive: Adaptive limit
  load: {users: users}
  faults: {sale: sale}
