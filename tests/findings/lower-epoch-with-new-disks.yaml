# n2 bids while the others sleep, and is killed, so they skip an epoch: their disks hold promises of 1 and 3. The last
# one rots on both, and the store loses its counter: epoch 2 is won after epoch 3. `decided_with_quorum` held that
# against its decision, though disks need not be durable here.
version: 2
name: lower-epoch-with-new-disks
description: a decision is its leader's, also where all that was promised is lost
seeds: 11..12
duration: 80s
cluster:
  nodes: 3
  config: {lease_ttl: 7s, renew_every: 1s, renew_deadline: 5s, poll_every: 300ms, heartbeat_every: 1500ms, vote_ttl: 9s}
targets: {things: {runs: default}}
assumptions: {durable_voters: false}
timeline:
  - {at: 20s, for: 11s, pause: [n1, n3]}
  - {when: acquired, of: n2, after: 20s, then: 100ms, crash: n2, optional: true}
  - {at: 30.8s, store: evict, key: leader}
  - {at: 45s, stop: [n1, n3]}
  - {at: 45.5s, store: evict, key: epoch}
  - {at: 50s, disk: rot, on: [n1, n3]}
  - {at: 56s, restart: [n1, n3]}
  - {at: 56s, for: 15s, partition: [[n1, n3], [things]]}
