# What stands in n3's key is no JSON, then JSON of another shape, then longer than any vote. None of it is
# a vote, and none of it does harm; n1 and n2 decide without it, until n3 has written its own again.
include: astra.inc.yaml
name: astra-malformed-vote
description: a malformed vote is no vote
timeline:
  - {at: 20s, crash: n3}
  - {at: 22s, store: set, key: "astra:resilience:vote:n3", value: '{"circuit_breaker_state": "OPEN", '}
  - {at: 26s, store: set, key: "astra:resilience:vote:n3", value: '["OPEN", "SAFE", 1, 2]'}
  - {at: 30s, store: set, key: "astra:resilience:vote:n3", value: '{"circuit_breaker_state": 7, "timestamp": "t"}'}
  - {at: 34s, store: set, key: "astra:resilience:vote:n3", value: '{"a": [[[[[[[[[[[[1]]]]]]]]]]]], "timestamp": "u"}'}
  - {at: 38s, store: set, key: "astra:resilience:vote:n3", value: ''}
  - {at: 42s, store: set, key: "astra:resilience:vote:n3", value: '{}{}'}
  - {at: 80s, restart: n3}
health:
  n1: &curve [{at: 40s, failed_components: 2}]
  n2: *curve
expect:
  - {at: 19s, event: member_live, of: n1, at_least: 3}
  - {after: 21s, by: 60s, event: member_gone, of: n1, at_least: 1}
  - {at: 60s, mode: SAFE, of: n1}
  - {by: 110s, mode: SAFE, of: n3}
always: [decided_with_quorum]
eventually: [members_listed]
