# n1 is in SAFE because two components failed; then its health source falls silent, and comes back
# still failing. Silence must not be taken for recovery: the mode stays.
version: 2
name: silent-while-failing
description: nothing gets better by not being known
tags: [health, fallback]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health: {n1: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
timeline:
  - {at: 40s, for: 40s, partition: [[n1], [health]]}
expect:
  - {during: [31s, 120s], mode: SAFE, of: n1}
  - {at: 110s, mode: PRIMARY, of: n2}
always: [decided_with_quorum]
eventually: [leadership_stable]
