# As decision-of-the-past, but the restarted member has seen no leader record before the dump is
# restored. The former leader's record therefore looks as if it had just been written.
version: 2
name: decision-restored-after-start
description: R14, a record that appears between two polls is not yet a renewal
tags: [consensus, restore, restart]
seeds: 1..20
duration: 100s
cluster: {nodes: 3, config: {enabled: false, heartbeat_every: 2s}}
timeline:
  - {at: 30s, store: dump}
  - {at: 31s, crash: all}
  - {at: 32s, store: flushall}
  - {at: 33s, restart: all}
  - {at: 35s, store: restore}
expect:
  - {after: 33s, by: 42s, event: consensus_applied, count: 0}
  - {after: 42s, event: consensus_applied}
always: [decided_with_quorum]
