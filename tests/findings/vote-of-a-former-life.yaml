# A store that is restored shows what n1 said in its former life, and n1 is dead. The leader counts that vote, as it has
# to: nothing in it tells that it is old. `decision_agreed` knows that; `decided_with_quorum` missed n1. With the usual
# quorum_threshold a leader has heard enough others in any case.
version: 2
name: vote-of-a-former-life
description: a vote that the store brings back of its past counts from then on, also for the quorum
seeds: 1..3
duration: 45s
cluster:
  nodes: 3
  config: {quorum_threshold: 0.7, lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 667ms, poll_every: 1s, heartbeat_every: 2s}
timeline:
  - {at: 15s, switchover: n2}
  - {at: 20s, store: dump}
  - {at: 20s, clock: store, step: -1000s}
  - {at: 21s, for: 100ms, crash: n1}
  - {at: 30s, crash: n1}
  - {at: 39s, store: restore}
