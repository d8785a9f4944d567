# What nines review may try on a sharded store; see docs/reference/definitions.md.

- id: replicas
  title: Keep 3 replicas of the data of ${system}
  against: [machine, zone]
  when: key(replicas) < 3
  keys: {replicas: 3}

- id: coordinators
  title: Replicate the coordinators of ${system}
  against: [machine, zone]
  when: key(coordinator-replicas) < 3
  keys: {coordinator-replicas: 3}
