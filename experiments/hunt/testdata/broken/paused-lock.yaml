title: A lock without a fencing token
systems: {office: {kind: tickets}}
load: {users: {calls: office, open: 20/s}}
measure: {to: 10s}
faults: {trouble: {monkey: office.2+office.3, kinds: [pause]}}
