title: Can three regions sell from one stock?
conclusion: 'Three primaries with a shared counter oversold {shared: oversold(shop)} items. With divided stock ("escrow") they oversold {escrow: oversold(shop)}, but rejected {escrow: turned-away(shop)} buyers while items were left.'
lesson: |
  A shop has 300 items, and 600 buyers a second want one. Half of them are in
  Europe, a third in America and a sixth in Asia. A message between two regions
  takes about 100 ms.

  one-primary  Europe decides on every sale. Nothing is oversold, but the other
               buyers wait for a round trip.
  shared       Each region has a primary, which sells until its copy of the
               counter says 300. Everybody gets a fast response. But each primary
               hears of the others' sales 100 ms late, and sells those items
               again.
  shared-cut   The same, while the regions cannot reach each other. Each tries to
               sell the whole stock.
  escrow       Each primary gets 100 items beforehand and sells only these. This
               is fast and never oversells, even in a partition. But Europe says
               "sold out" while Asia still has items.

  Fans also like and unlike 50 reviews. Likes use the same kind of counter, a
  conflict-free replicated data type (CRDT). Each primary counts its own updates,
  and a merge takes the greater number for each primary. No like is lost or
  counted twice, even in the partition. The sales are counted exactly, too. The
  difference is that likes have no limit. A CRDT makes replicas converge, but it
  cannot enforce an invariant such as "at most 300". That needs coordination, for
  each sale or beforehand.

sites: {eu: 1, us: 1, ap: 1}
links: {default: "lognormal(100ms, 0.05)", local: "lognormal(1ms, 0.3)"}
systems:
  shop: {kind: multi, data: stock, stock: 300}
  likes: {kind: multi, data: pn-counter}
load:
  europe: {at: eu, calls: shop, open: 300/s, from: 1s, to: 2.2s}
  america: {like: europe, at: us, open: 200/s}
  asia: {like: europe, at: ap, open: 100/s}
  fans: {calls: likes, open: 50/s, asks: {increment: 90%, decrement: 10%}, keys: uniform(50), to: 3s}
measure:
  to: 7s
  report: [oversold(shop), turned-away(shop), latency(asia), exact-counts(likes)]
study:
  variants:
    one-primary: {systems.shop.replicas: {eu: 1, us: 0, ap: 0}}
    shared: {}
    shared-cut: {faults.cut: {partition: [eu, us, ap], at: 1s, for: 2s}}
    escrow: {systems.shop.escrow: true}
  replications: 10
  primary: oversold(shop)
expect:
  one-primary: [oversold(shop) = 0, turned-away(shop) = 0, latency(asia) >= 190ms]
  shared: [oversold(shop) >= 15, exact-counts(shop), latency(asia) <= 5ms]
  shared-cut: [oversold(shop) >= 250, exact-counts(likes), lost(likes) = 0, "converges(likes, 3s)"]
  escrow: [oversold(shop) = 0, turned-away(shop) >= 100, latency(asia) <= 5ms]
figures:
  - {kind: bars, y: [oversold(shop), turned-away(shop)], by: variant, title: Several primaries sell too much or turn buyers away}
  - {kind: bars, y: latency(asia), by: variant, title: One primary lets distant buyers wait}
  - {kind: timeline, y: divergent(likes), by: variant, variants: [shared, shared-cut], title: The like counters converge after the partition}
labels:
  variants: {one-primary: One primary, shared: Shared counter, shared-cut: "Shared, with a partition", escrow: Divided stock (escrow)}
  load: {europe: European buyers, america: American buyers, asia: Asian buyers, fans: fans}
  faults: {cut: partition}
question:
  ask: >-
    Three regions sell 300 items. Each sells until its copy of a shared counter says 300.
    The counter never loses a sale, and its updates reach the other regions in 100 ms.
    How many items are sold in a rush?
  variants:
    shared: each region sells until it knows of 300 sales
    escrow: each region sells only its own 100 items
  choices: [Fewer than 300, Exactly 300, Somewhat more than 300, About 900]
  answer: 3
  because: >-
    When the last item goes, no region has heard of the others' sales of the last
    100 ms, so each goes on selling. The replicas converge, but that does not enforce
    a limit.
tour:
  - {at: start, after: 1s, variant: shared, open: shop, follow: {load: europe, then: 40ms},
     say: "The sale begins. The primary in Europe sells an item at once, and the other regions hear of it about 100 ms later."}
  - {at: start, after: 1508800us, variant: shared, open: shop, point: [items really sold, "stock left, as each primary sees it"],
     say: "All 300 items are sold. But no primary has heard of the others' latest sales, so each still sees items in stock."}
  - {at: start, after: 1750ms, variant: shared, open: shop, point: [items really sold, "stock left, as each primary sees it"],
     say: "The counters have converged, but too late. The shop has sold 341 items, 41 more than it had."}
  - {at: start, after: 1800ms, variant: escrow, open: shop, point: [items really sold, share left at each primary],
     say: "With escrow, each region sells only its own 100 items. Europe and America are sold out, while Asia still has some."}
  - {at: end, open: shop, point: [items really sold, totals],
     say: "A shared counter oversells. Divided stock never does, but it turns buyers away while items are left."}
challenge:
  task: >-
    In a shorter rush, 120 buyers come in Europe, 80 in America and 40 in Asia. Turn
    away at most 15 of them on average. In a second trial, the full rush, oversell
    nothing, and respond to every region within 5 ms. If escrow is true, each primary
    gets an equal share of the stock. The shop may have six primaries. Choose how many
    replicas each region has, as in {eu: 1, us: 1, ap: 1}.
  variant: shared
  may: [systems.shop.escrow, systems.shop.replicas]
  machines: 9
  trials:
    short: {load.europe: {to: 1.4s, users: 1000, arrivals: constant}, measure.to: 3s}
    full: {measure.to: 3s}
  replications: 12
  goal:
    short: [turned-away(shop) <= 15]
    full: [oversold(shop) = 0, latency(europe) <= 5ms, latency(america) <= 5ms, latency(asia) <= 5ms]
