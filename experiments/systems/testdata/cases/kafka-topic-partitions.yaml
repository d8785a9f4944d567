# Kafka's Topic Configs. Right: the partitions of the topic override the default of the broker.
systems:
  events:
    kind: kafka
    brokers: 3
    settings: {broker: {num.partitions: 1}, topic: {partitions: 6}}
    groups: {mail: {consumers: 6, calls: worker}}
  worker: {kind: service, threads: 100, service: 100ms}
load: {users: {calls: events, open: 30/s, keys: uniform(1000)}}
measure: {to: 60s, report: [fulfilled(users)]}
study: {replications: 5}
expect: [fulfilled(users) > 95%]
