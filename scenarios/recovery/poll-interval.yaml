# Health is looked at every poll_interval, which here is shorter than a heartbeat. A fault is
# acted on within two polls, and again when its cooldown is over.
version: 2
name: poll-interval
description: a cycle runs every poll_interval
tags: [recovery]
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 3, config: {poll_interval: 1s, cooldowns: {cache_purge: 20s}}}
health: {n1: [{at: 21s, retry: 60}]}
targets: {cache: {runs: cache_purge}}
expect:
  - {by: 23500ms, target: cache, at_least: 1}
  - {by: 46s, target: cache, at_least: 2}
always: [cooldown_kept]
eventually: [faults_answered]
