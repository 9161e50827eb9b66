# The purge hangs for ever. Its timeout ends it and its record says so; the next action of another
# kind is not held up by it.
version: 2
name: action-hangs
description: an action that does not end is ended by its timeout
tags: [recovery, timeout]
seeds: 1..20
duration: 120s
cluster:
  process: muster
  nodes: 3
  config:
    poll_interval: 5s
    recovery_actions: {cache_purge: {timeout: 10s}}
    thresholds: {circuit_open_duration: 30s}
health: {n1: [{at: 20s, retry: 60}, {at: 22s, circuit_breaker: OPEN}]}
targets:
  cache: {runs: cache_purge, result: hang}
  breaker: {runs: circuit_restart}
expect:
  - {by: 46s, result: timed_out, action: cache_purge, of: n1}
  - {by: 75s, target: breaker, at_least: 1}
always: [one_terminal_record, concurrency_kept]
eventually: [faults_answered, intents_end]
