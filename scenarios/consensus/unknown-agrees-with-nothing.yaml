# Two health sources fall silent. Their nodes know nothing, and nothing is what they vote for:
# UNKNOWN agrees with nobody, not even with another UNKNOWN, so the third node alone decides
# nothing.
version: 2
name: unknown-agrees-with-nothing
description: R8, UNKNOWN agrees with nothing
tags: [consensus, health, origin]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {enabled: false}}
timeline:
  - {at: 30s, for: 60s, partition: [[n1, n2], [health]]}
  - {at: 31s, health: {n3: {circuit_breaker: OPEN}}}
expect:
  - {during: [50s, 90s], mode: PRIMARY, of: n1}
  - {during: [50s, 90s], mode: HEURISTIC, of: n3}
always: [decided_with_quorum]
eventually: [leader_returns, leadership_stable]
