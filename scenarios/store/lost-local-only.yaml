# The store is gone for a minute. Nobody leads, and nothing of the cluster starts; what each node
# does for itself goes on.
include: ../lease.inc.yaml
name: lost-local-only
description: store-lost behaviour, local only
tags: [store]
duration: 120s
cluster: {config: {store_lost: local_only}}
targets: {cache: {runs: cache_purge}}
timeline:
  - {at: 30s, for: 60s, partition: [[n1, n2, n3], [store]]}
  - {at: 60s, trigger: cache_purge, on: all}
  - {at: 61s, trigger: safe_mode, on: all}
expect:
  - {event: store_lost, count: 3}
  - {result: success, action: cache_purge, count: 3}
  - {result: skipped_store_lost, action: safe_mode, count: 3}
eventually: [leader_returns, intents_end]
