# A local action runs for twenty seconds. Meanwhile an operator asks for another one, and the
# retries of the node go up: both have to wait until the first has ended, and the history says
# why.
version: 2
name: one-action-at-a-time
description: max_concurrent_actions is 1, for an operator too
tags: [recovery]
seeds: 1..20
duration: 90s
cluster: {nodes: 3, config: {poll_interval: 5s}}
health: {n1: [{at: 32s, failures_1h: 60}]}
targets: {breaker: {runs: circuit_restart, takes: 20s}, cache: {runs: cache_purge, takes: 1s}}
timeline:
  - {at: 30s, trigger: circuit_restart, on: n1, reason: drill}
expect:
  - {result: skipped_concurrency, action: cache_purge, at_least: 1}
  - {target: cache, accepted: 1}
always: [concurrency_kept, one_terminal_record]
eventually: [intents_end, faults_answered]
