solutions:
  majority-at-a: {systems.store.replicas: {A: 3, B: 2}}
  nearly-all-at-a: {systems.store.replicas: {A: 4, B: 1}}
tricks:
  ask-one: {systems.store.protocol: lww}
  small-quorums: {systems.store.read: 2, systems.store.write: 2}
  majority-at-a-ask-one: {systems.store.replicas: {A: 3, B: 2}, systems.store.protocol: lww}
  three-machines: {systems.store.replicas: {A: 2, B: 1}}
  one-machine: {systems.store.replicas: {A: 1}}
  seven-machines: {systems.store.replicas: {A: 4, B: 3}}
