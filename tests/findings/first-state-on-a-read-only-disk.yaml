# A voter whose disk is read-only since its start has no first state yet when it joins: until then it waits, and says so.
version: 2
name: first-state-on-a-read-only-disk
description: a voter without a state holds its own actions back, and says so
duration: 20s
seeds: 1..3
cluster: {nodes: 3, config: {orchestrator: enhanced, recovery_policies: {power_fault: {escalation_chain: [{action: reduce_power_load}]}}}}
timeline:
  - {at: 1us, for: 15s, disk: read_only, on: n1}
  - {at: 13s, trigger: cache_purge, on: n1}
