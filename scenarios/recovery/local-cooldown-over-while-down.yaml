# n2 purges its cache, and is down until the cooldown is over. When it is back, the fault is answered at
# once.
version: 2
name: local-cooldown-over-while-down
description: a cooldown of a local action that ran out while its member was down does not come back
tags: [recovery, cooldown, local, restart]
seeds: 1..20
duration: 130s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s, cooldowns: {cache_purge: 60s}}}
health: {n2: [{at: 20s, retry: 60}]}
targets: {cache: {runs: cache_purge, takes: 1s}}
timeline:
  - {at: 40s, for: 50s, crash: n2, disk: cached}
expect:
  - {at: 89s, target: cache, accepted: 1}
  - {by: 95s, target: cache, accepted: 2}
eventually: [faults_answered]
