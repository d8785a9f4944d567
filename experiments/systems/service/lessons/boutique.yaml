title: Eleven services in three zones, and one Redis
conclusion: "When the zone of its single Redis failed, the shop served
  {single: yield(users, during zone)} of requests. With Redis replicated over three zones,
  it served {replicated: yield(users, during zone)}."
lesson: |
  Google's Online Boutique (github.com/GoogleCloudPlatform/microservices-demo) has ten
  services and a Redis for the carts. The calls follow its source code; times and rates are guesses.
  Each service runs in three zones. Ads and e-mail may fail, but every page needs the cart.

  single      One Redis, in zone b, as the shop is shipped. Without it nobody is served.
  replicated  Redis has a standby in each other zone. Pages fail until the balancers notice.

  What else could stop it, how much can it carry, and what do changes and mistakes cost in a year?
      nines spof boutique
      nines find boutique --variant single --goal "latency(users) <= 100ms" --most load.users.open
      nines year boutique --goal 99.95%
sites: {a: 0, b: 0, c: 0}
links: {default: "lognormal(500us, 0.3)", local: "lognormal(100us, 0.3)"}
systems:
  catalog: {kind: service, machines: 3, cores: 8, service: exponential(1ms), check: 1s}
  currency: {like: catalog}
  ads: {like: catalog}
  shipping: {like: catalog}
  payment: {like: catalog, service: exponential(20ms)}
  email: {like: catalog}
  recommendation: {like: catalog, calls: {catalog: {}}}
  redis: {kind: primary, replicas: {b: 1}, ack: none}
  cart: {like: catalog, calls: {redis: {timeout: 200ms, retry: 1}}}
  checkout: {like: catalog, calls: {cart: {do: read}, catalog: {times: 2}, currency: {times: 3},
      shipping: {times: 2}, payment: {}, empty: {to: cart, do: write},
      email: {timeout: 100ms, fallback: true}}}
  frontend:
    like: catalog
    cores: 16
    service: exponential(10ms)
    deploy: {start: 10s, readiness: 5s, pre-stop: 5s, budget: 1, toleration: 30s}
    endpoints:
      home: {calls: {catalog: {}, cart: {}, currency: {times: 10},
        ads: {timeout: 100ms, fallback: true}}}
      product: {calls: {catalog: {}, cart: {}, currency: {times: 2}, recommendation: {},
        ads: {timeout: 100ms, fallback: true}}}
      order: {calls: {checkout: {do: write}, recommendation: {timeout: 100ms, fallback: true},
        currency: {}}}
  prometheus: {kind: monitor, machines: 2, scrape-interval: 15s, evaluation-interval: 15s,
    alerts: {budget: {of: frontend, slo: 99.9%}}, operator: {ends: [config, bad-release],
      response: "lognormal(5m, 0.5)", fix: "lognormal(10m, 0.5)", mistakes: 5%}}
load: {users: {calls: frontend, open: 30/s, asks: {home: 30%, product: 65%, order: 5%},
  keys: uniform(1000)}}
faults:
  zone: {crash: b, at: 10s, for: 30s}
  release: {release: frontend, every: 7d, for: 5m}
  bad-release: {release: frontend, errors: 30%, every: exponential(90d), repair: 4h}
  maintenance: {maintenance: frontend, every: 30d, for: 10m}
  config: {kill: currency, life: exponential(90d), repair: 4h}
measure: {to: 45s, report: ["yield(users, during zone)", "latency(users, p50, home, before zone)",
  "latency(users, p50, order, before zone)"]}
study: {variants: {single: {}, replicated: {systems.redis.replicas: {b: 1, a: 1, c: 1}}},
  replications: 4, primary: "yield(users, during zone)"}
expect: {single: ["yield(users, during zone) = 0%"],
  replicated: ["yield(users, during zone) >= 80%"]}
labels:
  variants: {single: One Redis, replicated: Redis in three zones}
  load: {users: users}
  faults:
    zone: zone outage
    release: release
    bad-release: bad release
    maintenance: maintenance
    config: bad configuration
