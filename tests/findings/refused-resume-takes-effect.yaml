# The leader stops before its resume is acknowledged, but its disk has it. The pause ends without a note when that
# member rejoins, so block_is_real cannot tell since when the action was free.
version: 2
name: refused-resume-takes-effect
description: the property block_is_real, an unacknowledged resume may end a pause at any time
seeds: 7
duration: 36s
cluster: {nodes: 2, config: {authority: store}}
network: {latency: 1ms}
health: {n1: [{at: 4s, failed_components: 2}]}
timeline:
  - {at: 20s, pause_recovery: true}
  - {at: 23s, pause_recovery: false}
  - {at: 23s, for: 700ms, stop: n2}
