# The first leader decides three times, then hands over. The next one counts its decisions from the
# beginning: its second, SAFE, has a lower sequence than the last one of its predecessor and is applied all
# the same, by the node that is well, too.
version: 2
name: after-a-handover
description: a decision of a higher epoch is applied, whatever its sequence
tags: [consensus, shutdown]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 5, config: {enabled: false}}
health:
  n1: &curve
    - {at: 25s, failed_components: 2}
    - {at: 45s, healthy: true}
    - {at: 95s, failed_components: 2}
  n2: *curve
  n3: *curve
timeline:
  - {at: 65s, stop: leader, as: first}
  - {at: 66s, restart: first}
expect:
  - {at: 44s, mode: SAFE}
  - {at: 64s, mode: PRIMARY}
  - {at: 94s, mode: PRIMARY}
  - {during: [116s, 150s], mode: SAFE}
always: [decided_with_quorum]
