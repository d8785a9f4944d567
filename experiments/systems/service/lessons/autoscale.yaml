title: Can an autoscaler keep up with a traffic spike?
conclusion: 'In a fivefold traffic spike, autoscaled pods served {autoscaled: yield(users, during surge)} of requests and cost {autoscaled: machine-hours(web)} machine-hours. A fixed 15 pods ("many") served {many: yield(users, during surge)} and cost {many: machine-hours(web)}.'
lesson: |
  Three pods serve a shop with two thirds of their CPU. Then the load rises fivefold for five minutes.
  A new pod needs 30 s to start.

  few         Three pods, always. They reject the requests that they cannot serve.
  many        Fifteen pods, always. Nobody notices the surge, and most pods are
              idle most of the time.
  autoscaled  The horizontal pod autoscaler targets 70% CPU utilization. A busy
              pod shows 100%, however many requests it rejects. So each step adds
              only 43% more pods, and then waits for the new pods and their
              metrics.
  headroom    The same with a target of 35%. It begins with six pods, and a step
              can double them. It catches up sooner, and costs more than fifteen
              pods all the time.

  An autoscaler can follow a gradual change in load, but not a sudden spike. It
  removes pods only five minutes after they were last needed. To find the cheapest
  target that serves 90% of requests, run

      nines find autoscale --variant headroom --goal "yield(users) >= 90%" \
        --vary systems.web.autoscale.target=25%,35%,45%,55% --cost "machine-hours(web)"
links: {default: "lognormal(500us, 0.3)"}
systems:
  web: {kind: service, machines: 3, service: "lognormal(400ms, 0.2)", queue: 4, balance: least-connections, deploy: {start: 30s, readiness: {period: 5s, probe: connect}, pre-stop: 5s}}
load: {users: {calls: web, open: 5/s, surge: {at: 1m, for: 5m, times: 5}, deadline: 3s}}
measure: {to: 15m, report: ["yield(users, during surge)", machine-hours(web), "most-pods(web, all)"]}
study:
  variants:
    few: {}
    many: {systems.web.machines: 15}
    autoscaled: {systems.web.autoscale: {min: 3, max: 40, target: 70%}}
    headroom: {systems.web: {machines: 6, autoscale: {min: 3, max: 40, target: 35%}}}
  replications: 4
  primary: yield(users, during surge)
expect:
  few: ["yield(users, during surge) <= 35%"]
  many: ["yield(users, during surge) >= 99%"]
  autoscaled: ["yield(users, during surge) >= 45%", "yield(users, during surge) <= 85%", machine-hours(web) <= 3.5]
  headroom: ["yield(users, during surge) >= 85%"]
figures:
  - {kind: timeline, y: yield(users), by: variant, title: Who is served in a surge}
  - {kind: timeline, y: "pods(web, ready)", by: variant, title: Ready pods}
  - {kind: bars, y: machine-hours(web), by: variant, title: Cost in machine-hours}
labels:
  variants:
    few: Always 3 pods
    many: Always 15 pods
    autoscaled: Autoscaling at 70% CPU
    headroom: Autoscaling at 35% CPU
  load: {users: users}
  faults: {surge: surge}
