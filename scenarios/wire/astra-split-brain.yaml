# Three voters, three opinions: no answer has a quorum, and nothing is applied. The origin passed
# SPLIT_BRAIN on as if it were a mode.
include: astra.inc.yaml
name: astra-split-brain
description: a split vote is not applied
health:
  n1: [{at: 30s, failed_components: 2}]
  n2: [{at: 30s, circuit_breaker: OPEN}]
expect:
  - {after: 32s, by: 60s, event: consensus, at_least: 3}
  - {after: 45s, by: 120s, event: consensus_applied, count: 0}
  - {at: 119s, mode: SAFE, of: n1}
  - {at: 119s, mode: HEURISTIC, of: n2}
  - {at: 119s, mode: PRIMARY, of: n3}
always: [decided_with_quorum]
