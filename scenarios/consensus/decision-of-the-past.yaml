# The first leader has decided on SAFE when somebody keeps a dump of the store. The next leader decides
# on PRIMARY. Then the dump is restored while a member starts again, which remembers nothing: it reads
# the first leader's record and decision as if they were of today. Nobody renews that record, so it
# applies nothing until somebody leads again.
# Found by muster fuzz.
version: 2
name: decision-of-the-past
description: R14, a decision counts only of a leader who is seen to renew its record
tags: [consensus, restore, restart]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {enabled: false, heartbeat_every: 2s}}
health:
  n1: &curve
    - {at: 25s, failed_components: 2}
    - {at: 41s, healthy: true}
  n2: *curve
  n3: *curve
timeline:
  - {at: 40s, store: dump}
  - {at: 41s, stop: leader, as: first}
  - {at: 42s, restart: first}
  - {at: 50s, crash: first}
  - {at: 50500ms, store: restore}
  - {at: 50600ms, restart: first}
expect:
  - {at: 39s, mode: SAFE}
  - {at: 49500ms, mode: PRIMARY}
  - {after: 50s, by: 60s, event: consensus_applied, count: 0}
  - {at: 120s, mode: PRIMARY}
always: [decided_with_quorum]
eventually: [leader_returns]
