# Three nodes, three opinions: PRIMARY, HEURISTIC, SAFE. No mode has a majority. That is split
# brain, which decides nothing and is applied by nobody: each node keeps the mode that it sees for
# itself.
version: 2
name: three-opinions
description: R8, split brain is an outcome and not a mode
tags: [consensus, origin]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
health:
  n2: [{at: 30s, circuit_breaker: OPEN}]
  n3: [{at: 30s, components: {radio: FAILED, power: FAILED}}]
expect:
  - {during: [45s, 120s], mode: PRIMARY, of: n1}
  - {during: [45s, 120s], mode: HEURISTIC, of: n2}
  - {during: [45s, 120s], mode: SAFE, of: n3}
always: [decided_with_quorum]
eventually: [leader_returns, leadership_stable]
