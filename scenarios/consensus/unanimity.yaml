# The threshold asks for all five voters. One is down: there is a leader, as three promise, but no
# decision: the four others say SAFE, and SAFE is not decided for the one that is well.
version: 2
name: unanimity
description: R8, fewer fresh votes than needed decide nothing
tags: [consensus, quorum]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 5, config: {enabled: false, quorum_threshold: 1.0}}
health:
  n1: [{at: 70s, components: {radio: FAILED, power: FAILED}}]
  n2: [{at: 70s, components: {radio: FAILED, power: FAILED}}]
  n3: [{at: 70s, components: {radio: FAILED, power: FAILED}}]
timeline:
  - {at: 30s, crash: n5}
expect:
  - {at: 65s, leader: any}
  - {during: [80s, 150s], mode: PRIMARY, of: n4}
  - {during: [80s, 150s], mode: SAFE, of: n1}
  - {after: 60s, by: 150s, event: consensus_applied, count: 0}
always: [decided_with_quorum]
eventually: [leader_returns]
