# A node is cut off from the store for a minute, and its config says that nothing may start then:
# it refuses even what it could do alone, says why, and goes on when the store is back. The others
# go on all the time.
include: ../lease.inc.yaml
name: lost-freeze
description: store-lost behaviour, freeze
tags: [store, partition]
duration: 120s
cluster: {config: {poll_interval: 5s, cooldowns: {cache_purge: 5s}, store_lost: freeze}}
targets: {cache: {runs: cache_purge}}
timeline:
  - {at: 30s, for: 60s, partition: [[n3], [store]]}
  - {at: 35s, trigger: cache_purge, on: n3}
  - {at: 60s, trigger: cache_purge, on: all}
  - {at: 100s, trigger: cache_purge, on: n3}
expect:
  - {by: 42s, event: store_lost, of: n3, count: 1}
  - {result: skipped_store_lost, action: cache_purge, of: n3, count: 1}
  - {result: success, action: cache_purge, of: n3, count: 2}
  - {result: success, action: cache_purge, of: n1, count: 1}
  - {result: success, action: cache_purge, of: n2, count: 1}
eventually: [intents_end]
