# A node's disk takes nothing. Its actions go on, and their history waits in memory until the disk
# is back; what was acknowledged as durable is durable.
version: 2
name: dead-disk
description: no history record is acknowledged that is not on the disk
tags: [recovery, disk]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s, cooldowns: {cache_purge: 10s}}}
health: {n1: [{at: 30s, retry: 60}]}
targets: {cache: {runs: cache_purge}}
timeline:
  - {at: 28s, for: 50s, disk: error, of: n1}
  - {at: 100s, for: 5s, crash: n1, disk: torn}
expect:
  - {by: 78s, target: cache, at_least: 2}
  - {by: 100s, after: 78s, event: history_durable, of: n1, at_least: 1}
always: [history_kept, cooldown_kept]
eventually: [intents_end]
