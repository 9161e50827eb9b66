# n2 purges its cache, which does not help, and starts anew three times: after a stop, a crash and a
# power cut. The fault stands all the time, and the next purge waits for the end of the cooldown: 81 s,
# and up to ten seconds more, because the time in the dark does not count.
version: 2
name: local-cooldown-outlives-a-restart
description: the cooldown of a local action outlives a restart of its member
tags: [recovery, cooldown, local, restart]
seeds: 1..20
duration: 180s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s, cooldowns: {cache_purge: 60s}}}
health: {n2: [{at: 20s, retry: 60}]}
targets: {cache: {runs: cache_purge, takes: 1s}}
timeline:
  - {at: 40s, stop: n2}
  - {at: 45s, restart: n2}
  - {at: 55s, for: 3s, crash: n2, disk: cached}
  - {at: 65s, for: 3s, crash: n2, disk: torn}
expect:
  - {at: 80s, target: cache, accepted: 1}
  - {by: 96s, target: cache, accepted: 2}
  - {after: 45s, by: 78s, result: skipped_cooldown, action: cache_purge, of: n2, at_least: 3}
  - {event: local_cooldowns_lost, count: 0}
eventually: [faults_answered]
