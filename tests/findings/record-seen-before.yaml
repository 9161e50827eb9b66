# n3 has read the leader's record before it was cut off from the store, and reads it again when it is
# back: the store was put back to a dump of that time. So for n3 it has stood still for long.
# Found by muster fuzz.
version: 2
name: record-seen-before
description: R1 as it is judged, a leader record that a fault brought back is as old as its writing
seeds: 1..5
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 600ms,
           heartbeat_every: 1s}
timeline:
  - {at: 10s, for: 20s, partition: [[n3], [store]]}
  - {at: 10s, store: dump}
  - {at: 20s, clock: store, step: -3323.337s}
  - {at: 30s, store: restore}
