# The leader has decided four times, SAFE at last, when what it sends no longer reaches the store. All
# are well again, and the next leader decides on PRIMARY: the first decision of its epoch. Then what
# the old one has sent arrives: a decision with a higher sequence, of a lower epoch. Nobody applies it.
version: 2
name: old-decision-late
description: R14, a decision of a former leader is not applied, however late it arrives
tags: [consensus, partition]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health:
  n1: &curve
    - {at: 25s, failed_components: 2}
    - {at: 45s, healthy: true}
    - {at: 65s, failed_components: 2}
    - {at: 90s, healthy: true}
  n2: *curve
  n3: *curve
timeline:
  - {at: 85s, for: 40s, one_way: true, partition: [[leader], [store]]}
expect:
  - {at: 84s, mode: SAFE}
  - {event: leader_elected, count: 2}
  - {at: 120s, mode: PRIMARY}
  - {at: 150s, mode: PRIMARY}
always: [decided_with_quorum]
eventually: [leader_returns]
