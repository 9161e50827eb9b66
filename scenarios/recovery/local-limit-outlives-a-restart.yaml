# n2 purges its cache twice, which is all that an hour allows. It starts anew three times: after a
# stop, a crash and a power cut. The fault stands all the time, and the third purge waits for the hour.
version: 2
name: local-limit-outlives-a-restart
description: the limit on actions per hour still counts a member's local actions after its restart
tags: [recovery, limits, local, restart]
seeds: 1..5
duration: 3800s
cluster:
  process: muster
  nodes: 3
  config:
    orchestrator: enhanced
    poll_interval: 5s
    cooldowns: {cache_purge: 5s}
    advanced: {max_actions_per_hour: 2, verify_recovery_success: false}
health: {n2: [{at: 20s, retry: 60}]}
targets: {cache: {runs: cache_purge, takes: 1s}}
timeline:
  - {at: 60s, stop: n2}
  - {at: 65s, restart: n2}
  - {at: 600s, for: 3s, crash: n2, disk: cached}
  - {at: 620s, for: 3s, crash: n2, disk: torn}
expect:
  - {at: 3620s, target: cache, accepted: 2}
  - {at: 3700s, target: cache, accepted: 4}
  - {after: 65s, result: skipped_rate_limit, action: cache_purge, of: n2, at_least: 3}
  - {event: local_cooldowns_lost, count: 0}
always: [limits_kept, limit_is_real]
