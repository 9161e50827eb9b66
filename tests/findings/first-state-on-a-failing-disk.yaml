# A new voter's disk fails the sync of its first state, and then refuses every write. A later sync succeeds with nothing
# to do, which local_not_paused took for a durable state.
version: 2
name: first-state-on-a-failing-disk
description: a voter without a durable state starts nothing
seeds: 1
duration: 20s
cluster: {nodes: 3, config: {recovery_policies: {}, bootstrap: all}}
timeline:
  - {at: 2s, disk: error}
  - {at: 10s, disk: read_only}
  - {at: 16s, trigger: circuit_restart, on: all}
