version: 2
name: basic-backs-off
description: breaker and backoff are there for the basic orchestrator, too, when its config asks
seeds: 1..5
duration: 5m
cluster:
  process: muster
  nodes: 3
  config:
    action_backoff: {base: 4, cap: 30, jitter: equal}
    action_breaker: {failure_threshold: 3, recovery_timeout: 60}
    recovery_actions: {cache_purge: {max_retries: 3}}
    cooldowns: {cache_purge: 1}
targets: {cache: {runs: cache_purge, result: fail}}
timeline:
  - {at: 60s, trigger: cache_purge, on: n1}
  - {at: 100s, trigger: cache_purge, on: n1}
expect:
  - {at: 61500ms, target: cache, accepted: 1}
  - {result: failed, action: cache_purge, count: 1}
  - {target: cache, accepted: 3}                # the third failure opens the circuit
  - {result: skipped_circuit_open, action: cache_purge, count: 1}
eventually: [intents_end]
