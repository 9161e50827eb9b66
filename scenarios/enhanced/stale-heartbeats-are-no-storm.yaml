# The others' heartbeats go stale long before a member considers Redis lost.
version: 2
name: stale-heartbeats-are-no-storm
description: with a short heartbeat_every and poll_interval, no Redis fault counts as a storm
tags: [enhanced]
seeds: 1..10
duration: 400s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, blast_radius: {share: 10%}, heartbeat_every: 1s, poll_interval: 1s}
targets: {modes: {runs: safe_mode}, cache: {runs: cache_purge}}
timeline:
  - {at: 60s, for: 20s, partition: [[all], [store]]}
  - {at: 75s, trigger: cache_purge, on: n1}
  - {at: 130s, for: 5s, partition: [[all], [store]]}
  - {at: 180s, store: flushall}
  - {at: 200s, every: 100ms, count: 80, store: evict, key: node}
  - {at: 230s, for: 40s, store: answer, error: OOM}
  - {at: 330s, trigger: safe_mode}
  - {at: 350s, crash: followers}
expect:
  - {at: 79s, target: cache, accepted: 1}
  - {at: 350s, event: storm, count: 0}
  - {target: modes, count: 1}
  - {by: 358s, event: storm, count: 1}
