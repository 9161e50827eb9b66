# n2's circuit breaker opens and stays open for longer than the threshold. n2 itself restarts it, as
# that needs no lease; the restart heals it, and nothing runs a second time.
version: 2
name: circuit-restart
description: a circuit that is open for too long is restarted, once
tags: [recovery, local]
seeds: 1..20
duration: 120s
cluster:
  process: muster
  nodes: 3
  config: {poll_interval: 5s, thresholds: {circuit_open_duration: 30s}}
health: {n2: [{at: 20s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart, heals: n2, takes: 2s}}
expect:
  - {during: [0s, 50s], target: breaker, at_most: 0}
  - {by: 62s, after: 50s, event: action_started, of: n2}
  - {target: breaker, accepted: 1}
  - {result: success, action: circuit_restart, of: n2, count: 1}
  - {by: 30s, after: 20s, mode: HEURISTIC, of: n2}
  - {at: 110s, mode: PRIMARY}
always: [one_terminal_record, history_kept]
eventually: [faults_answered, intents_end]
