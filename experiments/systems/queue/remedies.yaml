# What nines review may try on a queue; see docs/reference/definitions.md.

- id: quorum-queue
  title: Make ${system} a quorum queue on 3 machines
  against: [machine, zone]
  when: product = rabbitmq and machines = 1 and key(deliveries) = unlimited
  machines: 3
  keys: {settings: {x-queue-type: quorum}}

# It has got its machines together with its host.
- id: quorum-queue
  title: Make ${system} a quorum queue on 3 machines
  against: [machine, zone]
  when: product = rabbitmq and machines = 3 and shares-machines = true and key(deliveries) = unlimited
  keys: {settings: {x-queue-type: quorum}}

- id: quicker-redelivery
  title: Let ${system} redeliver the jobs of a failed worker sooner
  against: [callee]
  when: key(visibility) > 1m and product != rabbitmq
  cases:
    - {when: product = sqs, keys: {settings: {VisibilityTimeout: 30}}}
    - {when: given(visibility) = true, keys: {visibility: 30s}}
  caution: A job that takes longer is then done twice.

- id: quicker-heartbeat
  title: Let ${system} drop a silent consumer sooner
  against: [callee]
  when: product = rabbitmq and key(worker-timeout) > 10s
  keys: {settings: {heartbeat: 10}}
  caution: A worker that stalls for 20 s may then lose its connection.

- id: smaller-prefetch
  title: Limit the prefetch of each consumer of ${system}
  against: [callee]
  when: product = rabbitmq and key(prefetch) > 100
  keys: {settings: {prefetch_count: 20}}
