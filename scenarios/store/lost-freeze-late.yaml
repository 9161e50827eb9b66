# A slow node is cut off from the store. An order reaches it before its own timer has told it that the
# store has been silent for too long: it refuses all the same.
include: ../lease.inc.yaml
name: lost-freeze-late
description: a member freezes by what its clock says, not when it comes to look
tags: [store, partition]
duration: 40s
cluster:
  config: {lease_ttl: 8s, renew_every: 1600ms, renew_deadline: 5333ms, request_timeout: 533ms, poll_every: 800ms,
           heartbeat_every: 1600ms, store_lost: freeze, cooldowns: {cache_purge: 1s}}
targets: {cache: {runs: cache_purge}}
timeline:
  - {at: 10s, trigger: cache_purge, on: n1}
  - {at: 13s, for: 12s, slow: n1, by: 1500ms}
  - {at: 14s, for: 9s, partition: [[n1], [store]]}
  - {at: 16900ms, trigger: cache_purge, on: n1}
expect:
  - {result: skipped_store_lost, action: cache_purge, of: n1}
always: [freeze_kept]
eventually: [intents_end]
