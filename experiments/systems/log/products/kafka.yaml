title: Kafka
version: "4.1"
about: One topic, with KRaft controllers, Java producers and consumer groups.
measured: No. Its defaults are from Kafka's source.
example: "{kind: kafka, brokers: 3, settings: {min.insync.replicas: 2}}"
sections: [broker, server, topic, config, producer, consumer, kafka, cfg, spring, properties]
specific: [topic, partitions, producer, consumer] # Topic Configs: they override the defaults of the server
general: [broker, server]
settings:
  replication.factor: {default: 3, min: 1, max: 9, also: [default.replication.factor], doc: replicas per partition, source: "the usual choice; Kafka's own default is 1"}
  min.insync.replicas: {default: 1, min: 1, max: 9, doc: in-sync replicas needed to commit, source: ServerLogConfigs}
  acks: {default: all, values: [all], min: -1, max: 1, doc: replicas that must acknowledge a record, source: ProducerConfig}
  unclean.leader.election.enable: {default: "false", values: ["true", "false"], doc: an out-of-sync replica may become leader, source: LogConfig}
  auto.offset.reset: {default: latest, values: [latest, earliest], doc: where a consumer resumes without a valid offset, source: ConsumerConfig}
  offsets.topic.replication.factor: {default: 3, min: 1, max: 9, doc: replicas of the committed offsets, source: GroupCoordinatorConfig}
  retention.ms: {default: 604800000, unit: ms, min: 1, values: ["-1"], also: [log.retention.ms], doc: how long records are kept, source: LogConfig}
  log.retention.hours: {default: 168, unit: h, min: 1, values: ["-1"], yields-to: [retention.ms, log.retention.minutes], doc: retention in hours; used if retention.ms is not set, source: server.properties}
  log.retention.minutes: {unit: m, min: 1, values: ["-1"], yields-to: [retention.ms], doc: retention in minutes; overrides log.retention.hours, source: ServerLogConfigs}
  num.partitions: {default: 1, min: 1, max: 1000, also: [partitions], doc: number of partitions in the topic, source: server.properties}
  session.timeout.ms: {default: 45000, unit: ms, min: 3, doc: time to detect a failed consumer, source: ConsumerConfig}
  max.poll.interval.ms: {default: 300000, unit: ms, min: 1, doc: time limit for handling the records of one poll, source: ConsumerConfig}
  max.poll.records: {default: 500, min: 1, max: 1000000, doc: maximum records per poll, source: ConsumerConfig}
  enable.auto.commit: {default: "true", values: ["true", "false"], doc: "false: commit after each poll", source: ConsumerConfig}
  enable.idempotence: {default: "true", values: ["true", "false"], doc: producer retries create no duplicates, source: ProducerConfig}
  max.in.flight.requests.per.connection: {default: 5, min: 1, max: 10000, doc: maximum unacknowledged requests of a producer, source: ProducerConfig}
  request.timeout.ms: {default: 30000, unit: ms, min: 1, outside: [consumer, broker, server], doc: how long a producer waits for a response, source: ProducerConfig}
  delivery.timeout.ms: {default: 120000, unit: ms, min: 1, doc: how long a producer keeps retrying a record, source: ProducerConfig}
  replica.lag.time.max.ms: {default: 30000, unit: ms, min: 1, doc: time until a lagging follower is out of sync, source: ReplicationConfigs}
  broker.session.timeout.ms: {default: 9000, unit: ms, min: 3, doc: time until an unresponsive broker is fenced, source: KRaftConfigs}
architectures:
  - {title: ZooKeeper mode, settings: [zookeeper.connect]}
keys:
  partitions: "${num.partitions}"
  replicas: "${replication.factor min machines}"                      # a small cluster cannot have more
  offset-replicas: "${offsets.topic.replication.factor min machines}" # server.properties has 1 for its one broker
  min-insync: "${min.insync.replicas}"
  acks: "${acks}"
  unclean-election: "${unclean.leader.election.enable}"
  retention: "${log.retention.hours}"
  idempotence: "${enable.idempotence}"
  in-flight: "${max.in.flight.requests.per.connection}"
  request-timeout: "${request.timeout.ms}"
  delivery-timeout: "${delivery.timeout.ms min 24h}"
  lag-time: "${replica.lag.time.max.ms}"
  broker-session: "${broker.session.timeout.ms}"
  broker-heartbeat: "${broker.session.timeout.ms / 3 min 2s}" # KRaftConfigs has 2 s; a short session needs less
  groups:
    "*":
      offset-reset: "${auto.offset.reset}"
      session: "${session.timeout.ms}"
      heartbeat: "${session.timeout.ms / 3 min 3s}" # ConsumerConfig has 3 s, and advises at most a third
      poll-interval: "${max.poll.interval.ms min 24h}"
      poll-records: "${max.poll.records}"
cases:
  - {when: acks = -1, keys: {acks: all}} # ProducerConfig
  - {when: given(log.retention.minutes), keys: {retention: "${log.retention.minutes}"}}
  - {when: given(retention.ms), keys: {retention: "${retention.ms}"}}
  - {when: key(retention) = -1 or key(retention) > 3650d, keys: {retention: 3650d}} # LogConfig: no limit
  - {when: enable.auto.commit = false, keys: {groups: {"*": {commit: after}}}} # the usual use of commitSync
  - {when: given(delivery.timeout.ms) = false, keys: {delivery-timeout: "${delivery.timeout.ms max request.timeout.ms + 5ms}"}} # KafkaProducer
  - when: given(enable.idempotence) and enable.idempotence = true and key(acks) != all
    warn: Kafka refuses enable.idempotence=true unless acks is all. In the model idempotence is off.
  - when: given(replication.factor) and replication.factor > machines
    warn: Kafka refuses a replication.factor of ${replication.factor} with fewer brokers. The model lowers it to ${machines}.
  - when: given(offsets.topic.replication.factor) and offsets.topic.replication.factor > machines
    warn: In Kafka, no consumer group can start with fewer brokers than offsets.topic.replication.factor. The model lowers it to ${machines}.
  - {when: delivery.timeout.ms max max.poll.interval.ms > 24h, warn: Timeouts of more than a day are modelled as one day.}
  - {when: key(replicas) > 1 and given(replicas) and machines-of-sites <= 1, keys: {brokers: "${key(replicas)}"}} # each copy needs a broker
  - when: min.insync.replicas > key(replicas) # Partition.scala, effectiveMinIsr
    keys: {min-insync: "${key(replicas)}"}
    warn: "min.insync.replicas is ${min.insync.replicas}, but a partition has fewer replicas. Kafka then takes ${key(replicas)}, and so does nines"
differences:
  - id: default-replication
    direction: optimistic
    when: given(replication.factor) = false and given(replicas) = false and machines > 1 and events(fenced) > 0
    text: A topic created without a replication.factor has one replica, and fails with its broker. In the model it has up to 3.
  - id: segment-retention
    direction: pessimistic
    when: events(offset-expired) > 0 or skipped-expiry
    text: Kafka deletes only whole segments, every 5 minutes, so real records last longer and fewer may be lost.
  - id: clean-shutdown
    direction: pessimistic
    when: hit(kill:broker) = 1 and events(fenced) > 1
    text: A broker that is shut down cleanly hands off leadership at once. In the model `kill` is always SIGKILL.
  - text: With auto.offset.reset=latest, a new consumer group skips existing records. In the model it reads them.
  - text: Transactions, static membership and cooperative rebalancing are not modelled.
names:
  suggested-for: [redpanda, kinesis, pulsar, stream, topic]
introduction:
  main:
    broker.session.timeout.ms: "time until a failed leader is replaced"
    request.timeout.ms: "time a producer waits for a crashed broker"
    min.insync.replicas: "in-sync replicas needed to accept a write"
  failover:
    kill: [7, 11] # broker.session.timeout.ms since the last heartbeat, and the backoff of the producer
    crash: [29, 31] # request.timeout.ms, although a new leader is ready earlier
  example: |
    systems: {events: {kind: kafka, brokers: 3}}
    load: {users: {calls: events, open: 10/s}}
    faults: {outage: {crash: events.leader, at: 20s}}
    measure: {to: 2m, report: [downtime(users), lost(events)]}
designer: {place: 80, names: [events], size: 3, asks: publish, keys: {settings: {num.partitions: 3}}}
importer:
  precedence: 50
  images: [kafka, cp-kafka, cp-server, kafka-native]
  words: [kafka]
  ports: [9092, 29092]
  commands: [kafka-server-start.sh]
  variables: [kafka_advertised_listeners, kafka_cfg_advertised_listeners]
  client-commands: [kafka-topics, kafka-console]
  server-commands: [kafka-server-start]
  resources: [kafka]
  span-systems: {kafka: []}
  traits: [peers]
  size-key: brokers
