# A cooldown runs when the wall clocks are set a day ahead. A cooldown on the wall clock would be
# over at once; on the lease clock it is not, and the fault that stands is refused with that
# reason until the minute is over.
include: ../lease.inc.yaml
name: cooldown-and-wall-clock
description: R6, cooldowns do not run on the wall clock
tags: [clock, recovery, origin]
duration: 150s
cluster: {config: {poll_interval: 5s, cooldowns: {cache_purge: 60s}}}
health: {n1: [{at: 22s, retry: 60}]}
targets: {cache: {runs: cache_purge}}
timeline:
  - {at: 40s, clock: all, which: wall, step: +24h}
expect:
  - {during: [0s, 80s], target: cache, at_most: 1}
  - {by: 110s, target: cache, at_least: 2}
  - {result: skipped_cooldown, action: cache_purge, of: n1, at_least: 1}
always: [cooldown_kept]
eventually: [faults_answered]
