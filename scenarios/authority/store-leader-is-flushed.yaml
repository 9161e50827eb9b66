# Where Redis is the authority, the record is the lease. A leader whose record is gone steps down, and never writes it again.
version: 2
name: store-leader-is-flushed
description: R1, a record that is gone is lost under the authority of the store
tags: [authority, store]
seeds: 1..20
duration: 70s
cluster: {nodes: 3, config: {authority: store}}
timeline:
  - {at: 30s..33s, store: flushall}
expect: [{after: 30s, by: 36100ms, event: leader_lost}]
eventually: [leader_returns]
