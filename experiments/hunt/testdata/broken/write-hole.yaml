title: RAID-5 without a journal
systems: {store: {kind: raid, level: 5, disks: 4, capacity: 16KiB, block: 512B, chunk: 512B, verify: false}}
load: {users: {calls: store, open: 50/s, keys: uniform(3), reads: 50%}}
measure: {to: 10s}
