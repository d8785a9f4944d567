title: RabbitMQ
version: "4.2"
about: One quorum queue with a replica on each machine. Publishers wait for confirms, and workers reject and requeue messages that fail.
measured: Failovers and the delivery limit, on three nodes of 4.2.5. A frozen consumer, on 3.10.8.
example: "{kind: rabbitmq, machines: 3, settings: {aten.poll_interval: 2000}}"
sections: [arguments, definition, policy, queue, rabbit]
settings:
  x-queue-type: {default: quorum, values: [quorum, classic, stream], also: [default_queue_type], doc: a classic queue has one replica and no delivery limit, source: "the replicated type; RabbitMQ's own default is classic"}
  delivery-limit: {default: 20, min: -1, max: 999, also: [x-delivery-limit], lowest: true, doc: "maximum redeliveries; -1: no limit", source: rabbit_quorum_queue.erl}
  dead-letter-exchange: {also: [x-dead-letter-exchange], specific: [x-dead-letter-exchange], doc: "if not set, messages are dropped at the delivery limit", source: the guide Quorum Queues}
  message-ttl: {default: none, values: [none], unit: ms, min: 1, also: [x-message-ttl], lowest: true, doc: how long messages are kept, source: rabbit_quorum_queue.erl}
  prefetch_count: {default: 0, min: 0, max: 65535, also: [prefetch], doc: "maximum unacknowledged messages per worker; 0 means 2,000", source: rabbit.app}
  consumer_timeout:
    {default: 1800000, unit: ms, min: 1, max: 86400000, also: [x-consumer-timeout], doc: time limit for acknowledging a message, source: rabbit.app,
    specific: [x-consumer-timeout, arguments, policy, definition, queue], lowest: true}
  heartbeat: {default: 60, unit: s, min: 0, max: 65535, doc: an unresponsive worker is disconnected after two to three times this long, source: rabbit.app}
  aten.poll_interval: {default: 5000, unit: ms, min: 10, also: [raft.adaptive_failure_detector.poll_interval], doc: time between checks for an unresponsive leader, source: a running node}
  net_ticktime: {default: 60, unit: s, min: 1, also: [kernel.net_ticktime], doc: time until an unresponsive node is disconnected, source: a running node}
keys:
  deliveries: "${delivery-limit + 1}" # measured: 21 by default
  dead-letters: false                 # the guide Quorum Queues, on poison messages
  requeue: 0s                         # measured: a rejected message is back at the head at once
  prefetch: "${prefetch_count}"
  prefetch-per-machine: true          # the guide Consumer Prefetch
  visibility: "${consumer_timeout}"
  late-acknowledgement: refused       # the timeout closes the channel
  worker-timeout: "${heartbeat}"
  heartbeats: true                    # rabbit_heartbeat.erl, and measured
  poll: "${aten.poll_interval}"
  election: "${net_ticktime * 1.125}" # Erlang's kernel: four to five ticks of a quarter after the last message
cases:
  - {when: delivery-limit = -1 or x-queue-type = classic, keys: {deliveries: unlimited}} # rabbit_quorum_queue.erl
  - {when: given(dead-letter-exchange) and dead-letter-exchange != none, keys: {dead-letters: true}} # the guide Quorum Queues
  - {when: message-ttl != none, keys: {retention: "${message-ttl}"}}
  - {when: prefetch_count = 0, keys: {prefetch: 2000}} # rabbit_fifo_client.erl
  - {when: heartbeat = 0s, keys: {worker-timeout: "${consumer_timeout max 1s}"}} # heartbeats are off
  - when: x-queue-type = classic and machines > 1
    refuse: "a classic queue lives on one node: set machines: 1, or x-queue-type: quorum"
  - when: given(machines) = false and machines-of-sites > 1
    warn: "it has one machine, although the sites have ${machines-of-sites}. Say how many it has, as in machines: ${machines-of-sites}"
architectures:
  - {title: a stream, settings: [x-queue-type, default_queue_type], values: (?i)stream, described: stream}
  - {title: a mirrored classic queue, settings: [ha-mode]}
  - {title: a single active consumer, settings: [x-single-active-consumer]}
differences:
  - id: default-queue-type
    direction: optimistic
    when: given(x-queue-type) = false and machines > 1 and hit(crash|kill|pause|amnesia|partition|one-way|dead-disk) + events(elected) > 1
    text: A queue declared without x-queue-type is classic, has one replica, and fails with its node. In the model it is a quorum queue.
  - id: delivery-limit
    when: events(dropped|dead-lettered) > 0
    text: From 4.3 on, basic.nack and consumer timeouts do not count towards the delivery limit, so such messages are redelivered forever.
  - id: default-delivery-limit
    when: given(x-queue-type) = false and given(delivery-limit) = false and given(deliveries) = false and events(dropped|dead-lettered) > 0
    text: A queue declared without x-queue-type is classic, and has no delivery limit. In the model it is a quorum queue.
  - id: leader-change-redelivery
    direction: pessimistic
    when: events(elected) > 1 and events(redelivered) > 0
    text: Real consumers on other nodes keep their messages when the leader changes, so the model redelivers too many.
  - id: held-publications
    when: machines > 1 and events(elected) > 1 and hit(crash|kill|pause|partition) * 2 >= machines and hit(crash|kill|pause) < machines
    text: Real nodes hold published messages until there is a leader. In the model publishing fails, so fewer messages arrive, and fewer are duplicated.
  - id: publisher-error
    direction: optimistic
    when: hit(kill) >= machines
    text: "A publisher gets an error when no node is up. In the model it retries until its deadline: set reconnect: 0s."
  - id: dead-consumer
    direction: pessimistic
    when: events(worker-gone) > 0 and key(dispatch) = balanced
    text: A failed consumer gets at most its prefetch count. In the model it gets messages until its balancer notices, so more are late.
  - id: majority-wiped
    when: machines > 1 and hit(amnesia) * 2 >= machines
    text: A real queue stays down if a majority has lost its data. In the model it keeps running, and may lose messages.
  - id: expired-dead-letters
    direction: pessimistic
    when: events(aged-out) > 0 and key(dead-letters) = true or skipped-expiry and key(dead-letters) = true
    text: Expired messages go to the dead-letter exchange. In the model they are lost.
  - id: three-members
    direction: optimistic
    when: machines > 3 and hit(crash|kill|pause|amnesia) > 1
    text: By default a real queue has only 3 replicas, so losing 2 nodes can stop it.
names:
  suggested-for: [rabbit, amqp, activemq]
introduction:
  main:
    aten.poll_interval: "time between checks for a silent leader"
    delivery-limit: "redeliveries before a message is given up"
    prefetch_count: "unacknowledged messages per consumer"
  failover:
    kill: [0, 1] # followers notice at once, and wait 100ms to 600ms
    crash: [5, 12] # one to two aten.poll_interval, up to 1s more, and the election
  example: |
    systems: {jobs: {kind: rabbitmq, machines: 3}}
    load: {users: {calls: jobs, open: 10/s}}
    faults: {outage: {crash: jobs.leader, at: 20s}}
    measure: {to: 2m, report: [downtime(users), lost(jobs)]}
designer: {place: 90, names: [jobs], size: 1, asks: publish}
importer:
  precedence: 60
  images: [rabbitmq]
  words: [rabbitmq, rabbit, amqp, amqps, pyamqp]
  ports: [5672, 5671]
  commands: [rabbitmq-server]
  probes: [rabbitmq-diagnostics]
  variables: [rabbitmq_default_user, rabbitmq_erlang_cookie]
  volumes: [/var/lib/rabbitmq]
  resources: [rabbit]
  span-systems: {rabbitmq: []}
  span-words: [amqp]
  traits: [peers, fixed-address]
  size-key: machines
