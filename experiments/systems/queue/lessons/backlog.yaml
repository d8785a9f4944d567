title: A queue absorbs the orders of a flash sale
conclusion: 'Without a queue ("direct"), {direct: yield(buyers, during sale)} of orders were accepted in time during the sale. With a queue, {queue: yield(buyers, during sale)} were, but they reached the database up to {queue: sojourn(orders, p100)} later.'
lesson: |
  A shop gets 20 orders a second, and its database can write 100. In a sale of
  10 s, 200 orders arrive each second. A buyer waits one second for a response.

  direct        Each order goes straight into the database. Within a second, the
                wait for the database exceeds the buyers' timeout. The database
                still writes these orders, but their buyers have seen an error.
  queue         An order is accepted when a queue has it on disk, and workers
                write it later. Every buyer gets a response at once. But 1,000
                orders are left when the sale ends, and the last one is written
                10 s after it was accepted. Until then, the buyer cannot find it
                in the database. The backlog shrinks by 100 - 20 orders a second,
                and takes 12.5 s to drain.
  more-workers  The queue hands out 40 orders at a time instead of 4. That changes
                nothing, because the database was busy all the time already.
  bigger-db     The database can write 150 orders a second, and there are workers
                to keep it busy. Half as many orders are left, and they drain
                faster.
  queue-dies    The machine of the queue crashes in the sale, and is back after
                10 s. Nothing that it accepted is lost, but meanwhile it accepts
                no order and delivers none.
  leader-dies   The queue has three machines, and the same crash hits its leader.
                The others elect a new one in a little over a second, which has
                all accepted orders. The few that were being written at the crash
                are delivered again, so the database must recognise them.

  A queue adds no capacity. It turns errors into delay, and the delay is the backlog
  divided by the rate of the slowest part behind it.
systems:
  orders: {kind: queue, prefetch: 4, calls: {db: {}}}
  db: {kind: service, cores: 2, service: exponential(20ms)}
load:
  buyers: {calls: orders, open: 20/s, users: 10, deadline: 1s, surge: {name: sale, at: 5s, for: 10s, times: 10}}
measure:
  to: 40s
  report: ["yield(buyers, during sale)", "sojourn(orders, p100)", "drain-time(orders, after sale)", lost(orders), repeated(orders)]
study:
  variants:
    direct: {load.buyers.calls: db, systems.orders: null, measure.report: ["yield(buyers, during sale)"]}
    queue: {}
    more-workers: {systems.orders.prefetch: 40}
    bigger-db: {systems.orders.prefetch: 6, systems.db.cores: 3}
    queue-dies: {faults.crash: {crash: orders, at: 8s, for: 10s}}
    leader-dies: {systems.orders.machines: 3, faults.crash: {crash: orders.leader, at: 8s, for: 10s}}
  replications: 10
  primary: yield(buyers, during sale)
expect:
  direct: ["yield(buyers, during sale) < 20%"]
  queue: ["yield(buyers, during sale) > 99%", "sojourn(orders, p100) = 10s ± 1.5s", "drain-time(orders, after sale) = 12.5s ± 2s", lost(orders) = 0]
  more-workers: ["sojourn(orders, p100) = 10s ± 1.5s"]
  bigger-db: ["sojourn(orders, p100) < 4.5s"]
  queue-dies: ["yield(buyers, during sale) < 40%", lost(orders) = 0]
  leader-dies: ["yield(buyers, during sale) > 75%", lost(orders) = 0, repeated(orders) >= 1, repeated(orders) < 5]
figures:
  - {kind: timeline, y: backlog(orders), by: variant, variants: [queue, bigger-db, queue-dies, leader-dies], title: Orders that are accepted and not yet written}
  - {kind: bars, y: "yield(buyers, during sale)", by: variant, title: Orders of the sale that were accepted in time}
  - {kind: bars, y: "sojourn(orders, p100)", by: variant, variants: [queue, more-workers, bigger-db, queue-dies, leader-dies], title: Longest delay until an order was written}
labels:
  variants:
    direct: No queue
    queue: With a queue
    more-workers: More workers
    bigger-db: Bigger database
    queue-dies: Single queue crashes
    leader-dies: Queue's leader crashes
  load: {buyers: buyers}
  faults: {crash: crash, sale: sale}
