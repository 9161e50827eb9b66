# The leader's record is gone, so it stops; and a moment later the store shows it again. It is given back, but not before
# what the leader had begun has had stop_time to end.
version: 2
name: record-gone-and-back
description: R14, two leaders' actions do not run beside each other
seeds: 1..20
duration: 100s
cluster: {nodes: 3, config: {authority: store, stop_time: 1s}}
network: {latency: 2ms}
timeline:
  - {at: 40s, store: dump}
  - {at: 40100ms, store: flushall}
  - {after: 40s, when: leader_lost, then: 1ms, store: restore}
always: [lease_cancels]
