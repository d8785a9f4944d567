# Made by nines import from 600 traces. Keep corrections in a file for --with.
links: {default: "lognormal(960us, 1.1)", internet: 0s}  # traces do not include the way from the users
systems:
  web:
    kind: service
    machines: 2
    threads: guess(100)  # traces show no limit
    balancer: caller  # guess: traces show no proxy and no health check
    endpoints:
      home:
        service: lognormal(14ms, 0.3)
        calls: {redis: {do: read}, catalog: {do: list}, recs: {do: top, with: catalog, timeout: 150ms, optional: true}}
        service-after: lognormal(11.5ms, 0.3)
      item:
        service: lognormal(17ms, 0.27)
        calls:
          catalog: {do: get, times: 3, retry: {times: 1, base: 70ms}}  # guess of retry: the most that were seen
          stock: {do: level}
          recs: {do: similar, with: stock, chance: 34%}
      checkout:
        service: lognormal(23ms, 0.28)
        calls: {orders: {do: quote}, orders-place: {to: orders, do: place}, redis: {do: write}}
  catalog:
    kind: service
    machines: 3
    threads: guess(3)  # further requests took longer
    balancer: caller  # guess: traces show no proxy and no health check
    endpoints:
      get:
        service: lognormal(36ms, 0.5)
        errors: 1.15%
        calls: {postgres: {do: read, chance: 52%, query: "lognormal(25ms, 0.37)"}}
      list: {service: "lognormal(65ms, 0.4)", calls: {postgres: {do: read, query: "lognormal(36ms, 0.4)"}}}
  orders:
    kind: service
    threads: guess(100)  # traces show no limit
    pools: {postgres: guess(2)}  # further queries took longer
    endpoints:
      quote:
        service: uniform(10.5ms, 21ms)
        calls: {catalog: {do: get}, postgres: {do: read, with: catalog, query: "lognormal(40ms, 0.4)"}}
      place:
        service: lognormal(29ms, 0.46)
        calls: {stock: {do: reserve}, postgres: {do: write, times: 2, query: "lognormal(47ms, 0.4)"}}
  recs:
    kind: service
    threads: guess(100)  # traces show no limit
    endpoints: {top: {service: exponential(57ms)}, similar: {service: "uniform(44ms, 83ms)"}}
  stock:
    kind: service
    threads: guess(100)  # traces show no limit
    endpoints: {level: {service: "lognormal(26ms, 0.47)"}, reserve: {do: write, service: "uniform(23ms, 50ms)"}}
  redis: {kind: redis, replicas: 1}  # guess of replicas: traces do not show its machines
  postgres: {kind: postgres, replicas: 1}  # guess of replicas: traces do not show its machines
load:
  users:
    calls: web
    open: 31/s
    asks: {home: 52.5%, item: 34%, checkout: 13.5%}
    deadline: 2s  # guess: no source tells how long users wait
    keys: uniform(1000)  # guess: no source tells the keys
measure: {to: 60s, report: [yield(users), "latency(users, p50)", "latency(users, p99)"]}
