# One of two voters is gone, so that no majority stores what an operator says of a pause: the leader stays paused, and
# nobody may ask why it does not act.
version: 2
name: resume-that-one-of-two-stores
description: the property block_is_real, a pause may last
seeds: 2
duration: 35s
cluster: {nodes: 2, config: {authority: store}}
health: {n2: [{at: 4s, failed_components: 2}]}
timeline:
  - {at: 20s, crash: n1}
  - {at: 30s, pause_recovery: false}
