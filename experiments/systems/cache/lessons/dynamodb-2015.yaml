title: "DynamoDB, 2015: retries overload a metadata service"
conclusion: 'After a short partition, even servers outside it served only {as-it-was: yield(others, after cut)} of requests ("as-it-was"). With a larger metadata service ("capacity"), they served {capacity: yield(others, after cut)}.'
lesson: |
  A storage server of DynamoDB regularly asks a metadata service which table
  partitions it holds: its membership. If the response is late, the server stops
  serving and retries. In 2015 a new kind of index had made memberships much
  larger, and response times came close to the timeout. On 20 September, at 2:19
  PDT, a short network fault made many servers renew their membership at once.
  Responses came too late, and the retries kept the service overloaded. Then
  servers that the fault had not touched failed to renew as well. About 55% of the
  customers' requests failed. At 5:06 Amazon paused the requests for metadata, and
  could then add capacity. By 7:10 the service was largely back.

  Here the memberships grow at second 20, with no visible effect. At second 60 a
  network partition separates half of the servers from the metadata service.
  Workload "users" calls this half, and workload "others" calls the rest. The last
  three variants are fixes that Amazon named.

  as-it-was  The partition ends, and the overload stays. It spreads to all
             servers.
  capacity   The metadata service has four times the cores.
  patient    Servers renew a third as often, and wait longer for the response.
  segments   Each half has a metadata service of its own, as large as the old one.
             One half is still overloaded, but the other is safe.

  See that the same partition has no lasting impact while memberships are small:

    nines run dynamodb-2015 --set faults.growth.factor=1

  Or try a fix that is not in Amazon's report, a short queue:

    nines run dynamodb-2015 --set systems.metadata.queue=4

  Only the mechanism and the fixes are from the report. Every number in the
  scenario is ours. The fleet is scaled down to 80 servers, and hours to minutes.
  A server is modelled as one key of a cache, and its membership is the cached
  value. Requests start the renewals, and wait while their server has no
  membership. All our memberships are about equally large, and in the end all
  requests fail, not 55%. The rescue by the operators is not modelled.

  Source: Amazon Web Services, "Summary of the Amazon DynamoDB Service Disruption
  and Related Impacts in the US-East Region", September 2015,
  https://aws.amazon.com/message/5467D2/
links: {default: 1ms}
systems:
  hit: {kind: cache, ttl: 30s, jitter: 15s, stale-while-revalidate: 2s, single-flight: true, calls: {metadata: {timeout: 1s, retry: {times: 4, backoff: none}}}}
  spared: {kind: cache, ttl: 30s, jitter: 15s, stale-while-revalidate: 2s, single-flight: true, calls: {metadata: {timeout: 1s, retry: {times: 4, backoff: none}}}}
  metadata: {kind: service, cores: 8, service: "lognormal(60ms, 0.1)"}
load:
  users: {calls: hit, open: 40/s, reads: 100%, keys: uniform(40), deadline: 4s}
  others: {like: users, calls: spared}
faults:
  growth: {slow: metadata, factor: 10, at: 20s}
  cut: {partition: [hit, metadata], at: 60s, for: 25s}
measure:
  run: terminating
  to: 200s
  drain: 4s
  report: ["yield(others, after cut)", "yield(users, after cut)", "yield(users+others, before cut)", "utilisation(metadata, after cut)"]
study:
  variants:
    as-it-was: {}
    capacity: {systems.metadata.cores: 32}
    patient:
      systems.hit: {ttl: 90s, jitter: 45s, calls: {metadata: {timeout: 4s}}}
      systems.spared: {ttl: 90s, jitter: 45s, calls: {metadata: {timeout: 4s}}}
    segments:
      systems.second: {kind: service, cores: 8, service: "lognormal(60ms, 0.1)"}
      systems.spared.calls: {metadata: ~, second: {timeout: 1s, retry: {times: 4, backoff: none}}}
      faults.growth.slow: metadata+second
  replications: 6
  primary: yield(others, after cut)
expect:
  as-it-was: ["yield(users+others, before cut) >= 99%", "yield(others, after cut) <= 25%"]
  capacity: ["yield(users, after cut) >= 99%", "yield(others, after cut) >= 99%"]
  patient: ["yield(users, after cut) >= 95%", "yield(others, after cut) >= 99%"]
  segments: ["yield(users, after cut) <= 25%", "yield(others, after cut) >= 99%"]
figures:
  - {kind: timeline, y: [yield(users), yield(others)], by: variant, title: "The partition affects half of the servers, but all of them fail"}
labels:
  variants:
    as-it-was: As it happened
    capacity: Four times the capacity
    patient: Fewer, patient renewals
    segments: Two metadata services
  load: {users: users of the cut-off half, others: users of the other half}
  faults: {growth: larger memberships, cut: partition}
