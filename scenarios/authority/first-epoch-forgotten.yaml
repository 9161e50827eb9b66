# This breaks the assumption consistent_store: see docs/musterd/guarantees.md. Redis loses everything before any
# other member has read the very first epoch. To those members it looks like a new Redis, so one of them gets that epoch again.
version: 2
name: first-epoch-forgotten
description: a store that forgets the first epoch before anybody has read it gives it out again (a limit)
seeds: 1..20
duration: 30s
cluster: {nodes: 2, config: {authority: store, lease_ttl: 6s}}
store: {persistence: none}
timeline:
  - {when: leader_elected, store: crash, for: 1s}
  - {when: leader_elected, crash: leader}
expect_failure: one_leader_per_epoch
