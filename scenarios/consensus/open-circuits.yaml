# The circuits of two nodes are open, the third node is well. HEURISTIC has a majority, and all apply it.
version: 2
name: open-circuits
description: R8, an open circuit is an answer like others
tags: [consensus]
seeds: 1..20
duration: 100s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health:
  n1: [{at: 30s, circuit_breaker: OPEN}]
  n2: [{at: 30s, circuit_breaker: OPEN}]
expect:
  - {at: 29s, mode: PRIMARY}
  - {during: [50s, 100s], mode: HEURISTIC}
always: [decided_with_quorum]
