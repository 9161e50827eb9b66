# Two of three voters are gone, and the one that is left says SAFE. In the origin its vote was the
# only one present, and so it was a quorum. Here nothing is decided and nobody leads.
version: 2
name: majority-down
description: R8, the votes that happen to be present are no quorum
tags: [consensus, quorum, origin]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health: {n1: [{at: 60s, components: {radio: FAILED, power: FAILED}}]}
timeline:
  - {at: 30s, crash: n2}
  - {at: 30s, crash: n3}
expect:
  - {during: [46s, 120s], leader: none}
  - {after: 46s, by: 120s, event: consensus, count: 0}
  - {after: 46s, by: 120s, event: consensus_applied, count: 0}
always: [decided_with_quorum]
