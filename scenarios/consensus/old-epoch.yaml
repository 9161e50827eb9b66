# The leader has decided on SAFE and is paused. The majority is well again and the next leader
# decides on PRIMARY. When the old one wakes up, its decision of an older epoch is not applied
# again by anybody.
version: 2
name: old-epoch
description: R14, decisions are applied only with the current leader's epoch
tags: [consensus, pause]
seeds: 1..20
duration: 180s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health:
  n1: [{at: 25s, components: {radio: FAILED, power: FAILED}}, {at: 55s, healthy: true}]
  n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}, {at: 55s, healthy: true}]
  n3: [{at: 25s, components: {radio: FAILED, power: FAILED}}, {at: 55s, healthy: true}]
timeline:
  - {at: 45s, for: 55s, pause: leader, as: old}
expect:
  - {at: 44s, mode: SAFE}
  - {by: 90s, after: 66s, leader: {not: old}}
  - {by: 115s, after: 101s, mode: PRIMARY}
  - {during: [115s, 180s], mode: PRIMARY}
always: [decided_with_quorum]
eventually: [leader_returns, leadership_stable]
