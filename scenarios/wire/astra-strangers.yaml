# Two of three voters are gone. The third is restarted while their last votes are still there: they stand
# still, and do not count. Two strangers write votes beside the third's, which the origin would have
# found with SCAN and counted: a quorum of those present. Votes of the configured voters alone count.
include: astra.inc.yaml
name: astra-strangers
description: the origin's votes are counted of the configured voters, and while they change
timeline:
  - {at: 20s, crash: [n2, n3]}
  - {at: 41s, crash: n1}
  - {at: 42s, restart: n1}
  - {at: 50s, store: set, key: "astra:resilience:vote:x1", value: '{"circuit_breaker_state": "OPEN", "fallback_mode": "SAFE", "health_score": 0.1, "timestamp": "2026-01-01T00:00:50"}'}
  - {at: 50s, store: set, key: "astra:resilience:vote:x2", value: '{"circuit_breaker_state": "OPEN", "fallback_mode": "SAFE", "health_score": 0.1, "timestamp": "2026-01-01T00:00:50"}'}
  - {at: 55s, store: set, key: "astra:resilience:vote:x1", value: '{"circuit_breaker_state": "OPEN", "fallback_mode": "SAFE", "health_score": 0.1, "timestamp": "2026-01-01T00:00:55"}'}
  - {at: 55s, store: set, key: "astra:resilience:vote:x2", value: '{"circuit_breaker_state": "OPEN", "fallback_mode": "SAFE", "health_score": 0.1, "timestamp": "2026-01-01T00:00:55"}'}
expect:
  - {at: 19s, mode: PRIMARY}
  - {after: 42s, by: 120s, event: consensus_applied, count: 0}
  - {during: [50s, 120s], mode: PRIMARY, of: n1}
always: [decided_with_quorum]
