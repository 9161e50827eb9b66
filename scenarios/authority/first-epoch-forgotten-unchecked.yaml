# The run of first-epoch-forgotten, with the assumption dropped.
version: 2
name: first-epoch-forgotten-unchecked
description: checking ends where a run breaks the dropped assumption consistent_store
seeds: 1..20
duration: 30s
cluster: {nodes: 2, config: {authority: store, lease_ttl: 6s}}
store: {persistence: none}
assumptions: {consistent_store: false}
timeline:
  - {when: leader_elected, store: crash, for: 1s}
  - {when: leader_elected, crash: leader}
expect: [{event: leader_elected, count: 2}]
