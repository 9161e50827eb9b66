# One of three voters is down, the two others say SAFE. Two of three configured voters are a quorum:
# SAFE is decided and applied by everybody who is there.
version: 2
name: one-voter-down
description: R8, a quorum is counted from the configured voters
tags: [consensus, quorum]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health:
  n1: [{at: 70s, components: {radio: FAILED, power: FAILED}}]
  n2: [{at: 70s, components: {radio: FAILED, power: FAILED}}]
timeline:
  - {at: 30s, crash: n3}
expect:
  - {at: 65s, mode: PRIMARY}
  - {by: 90s, after: 70s, mode: SAFE}
  - {at: 150s, mode: SAFE}
always: [decided_with_quorum]
eventually: [leader_returns]
