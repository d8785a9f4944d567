title: Amazon SQS
version: "2012-11-05"
about: One queue. It is a managed service, so it fails only if a fault targets it by name.
measured: No. Its defaults are from the API reference.
example: "{kind: sqs, settings: {VisibilityTimeout: 60, maxReceiveCount: 5}}"
sections: [Attributes, Properties, RedrivePolicy, redrive_policy]
settings:
  VisibilityTimeout: {default: 30, unit: s, min: 0, max: 43200, also: [visibility_timeout_seconds], doc: how long a received message is hidden, source: CreateQueue}
  maxReceiveCount: {default: none, values: [none], min: 1, max: 1000, doc: deliveries before a message is dead-lettered; 10 if a RedrivePolicy omits it, source: "CreateQueue, RedrivePolicy"}
  MessageRetentionPeriod: {default: 345600, unit: s, min: 60, max: 1209600, also: [message_retention_seconds], doc: how long messages are kept, source: CreateQueue}
  FifoQueue: {default: "false", values: ["true", "false"], also: [fifo_queue], doc: deliver in order; each key is a message group, source: CreateQueue}
keys:
  managed: true                                  # the developer guide: messages are stored in several zones
  visibility: "${VisibilityTimeout max 1ms}"
  worker-timeout: "${VisibilityTimeout max 1s}"  # workers poll, so a dead one receives nothing
  deliveries: unlimited                          # CreateQueue: there is no RedrivePolicy by default
  prefetch-per-machine: true                     # ReceiveMessage gives a worker up to 10 messages
  reconnect: 1s                                  # the SDKs make three attempts; their pauses are a guess
  retention: "${MessageRetentionPeriod}"
cases:
  - {when: given(RedrivePolicy) or given(redrive_policy), keys: {deliveries: 10}} # CreateQueue: the default of maxReceiveCount
  - {when: maxReceiveCount != none, keys: {deliveries: "${maxReceiveCount}"}}
  - {when: FifoQueue = true, keys: {ordered: true, late-acknowledgement: refused}} # the developer guide, on FIFO queues
differences:
  - id: hidden-machines
    direction: pessimistic
    when: machines > 1 and hit(crash|kill|pause|amnesia) > 0
    text: SQS hides failures of single machines. In the model the queue needs a majority of its machines, so do not set `machines`.
  - text: SQS itself has outages. `nines year` counts none unless a fault targets the queue by name.
  - id: dead-worker
    direction: pessimistic
    when: events(worker-gone) > 0 and key(dispatch) = balanced
    text: Real workers poll, so a failed worker receives nothing. In the model it gets messages until its balancer notices, so more are late.
  - id: wiped-service
    direction: pessimistic
    when: hit(amnesia) > 0
    text: SQS loses no messages when a disk fails. In the model a fault has wiped the whole service.
  - text: A real standard (non-FIFO) queue can deliver twice or out of order even without a fault.
  - id: fifo-deduplication
    direction: pessimistic
    when: FifoQueue = true and hit(crash|kill|pause|partition) > 0
    text: A FIFO queue drops duplicates sent within 5 minutes. In the model such a message is handled twice.
  - text: Real workers poll at any rate, and can extend the visibility timeout. In the model `prefetch` (10) limits each machine.
introduction:
  main:
    VisibilityTimeout: "time until an undeleted message is redelivered"
    maxReceiveCount: "deliveries before a message is dead-lettered"
    FifoQueue: "deliver messages in order"
  example: |
    systems:
      jobs: {kind: sqs, calls: [worker], settings: {VisibilityTimeout: 5}}
      worker: {kind: service, threads: 4, service: exponential(50ms)}
    load: {users: {calls: jobs, open: 20/s}}
    faults: {outage: {crash: worker, at: 10s, for: 10s}}
    measure: {to: 60s, report: [fulfilled(users), backlog(jobs)]}
designer: {place: 100, names: [jobs], size: 0, asks: publish}
importer:
  precedence: 110
  words: [sqs]
  span-words: [sqs, aws_sqs, aws.sqs, amazonsqs]
  traits: [managed, http]
