# The highest load.users.open that meets yield(users) >= 99% is 8.32/s; 8.5/s misses it. A tipping point with 8.5/s: 1 of 96 runs collapsed, with yield(users) at 0%, while the rest held 100%. Longer runs may show that at 8.32/s too. Nothing is near its limit there; busiest: the cores of web, 42% of the time.
# nines find busy.yaml --goal 'yield(users) >= 99%' --most load.users.open -j 1 -q -o most-tipping
systems: {web: {kind: service, service: exponential(50ms)}}
load:
  users:
    calls: web
    open: 8.32/s
    deadline: 2s
    timeout: 600ms
    retry: 2
    from: 3s
links: {default: "lognormal(1ms, 0.5)"}
measure: {from: 33.25s, to: 154.25s, report: []}
expect: [yield(users) >= 99%]
