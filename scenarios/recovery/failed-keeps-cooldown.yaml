# The cache purge fails every time. A failure starts the cooldown, too: the fault stands and is not
# tried again at every poll, as the origin did, but once a minute.
version: 2
name: failed-keeps-cooldown
description: a cooldown begins after a failure, too
tags: [recovery, cooldown, origin]
seeds: 1..20
duration: 200s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s, cooldowns: {cache_purge: 60s}}}
health: {n1: [{at: 20s, retry: 60}]}
targets: {cache: {runs: cache_purge, result: fail}}
expect:
  - {target: cache, at_least: 2}
  - {target: cache, at_most: 3}
  - {result: failed, action: cache_purge, at_least: 2}
  - {result: skipped_cooldown, action: cache_purge, at_least: 1}
always: [cooldown_kept, one_terminal_record, history_kept]
eventually: [faults_answered, intents_end]
