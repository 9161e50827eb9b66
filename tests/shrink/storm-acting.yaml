# Noise for `muster shrink`: seven nodes that act on faults and take work while leaders die, disks
# tear and targets hang. Passes without a bug.
version: 2
name: storm-acting
description: nothing; what fails here is to be shrunk
tags: [shrink]
seeds: 1..20
duration: 400s
cluster:
  nodes: 7
  config:
    poll_interval: 5s
    work_items: 64
    thresholds: {circuit_open_duration: 5s}
    cooldowns: {circuit_restart: 40, safe_mode: 60, cache_purge: 30}
network: {latency: 1ms..15ms, tail: {share: 1%, max: 200ms}, links: {n2-store: {latency: 30ms}}}
store: {persistence: everysec}
disk: {sync: 2ms..20ms}
health:
  n1: [{at: 30s, failed_components: 2, circuit_breaker: OPEN}, {at: 140s, healthy: true}]
  n2: [{at: 33s, circuit_breaker: OPEN}, {at: 70s, failures_1h: 70}, {at: 180s, healthy: true}]
  n3: [{at: 45s, failures_1h: 60}, {at: 160s, circuit_breaker: OPEN}, {at: 260s, healthy: true}]
  n5: [{at: 90s, failed_components: 3, components: {power: FAILED, thermal: FAILED}}, {at: 300s, healthy: true}]
  n6: [{at: 200s, circuit_breaker: OPEN, failed_components: 2}]
targets:
  safety: {runs: safe_mode, takes: 4s}
  breaker: {runs: circuit_restart, takes: 6s}
  cache: {runs: cache_purge, takes: 500ms}
action_on_crash: continues
timeline:
  - {at: 25s, work: {id: a, action: cache_purge, idempotent: true}, on: any, every: 400ms, count: 60, optional: true}
  - {at: 26s, trigger: circuit_restart, on: n1, reason: drill}
  - {at: 31s, trigger: cache_purge, on: n1, reason: drill}
  - {at: 36s, for: 9s, crash: leader}
  - {at: 48s, target: breaker, result: fail}
  - {at: 52s, clock: n2, which: wall, step: +2h}
  - {at: 60s, work: {id: b, action: cache_purge}, on: n4, every: 10ms, count: 40, optional: true}
  - {at: 60350ms, for: 50s, crash: n4}
  - {at: 61s, store: flushall}
  - {at: 72s, target: breaker, result: success}
  - {at: 80s, for: 20s, pause: leader, optional: true}
  - {at: 81s, trigger: safe_mode, on: leader, reason: drill, optional: true}
  - {at: 108s, for: 5s, partition: [[n5], [safety]]}
  - {at: 120s, target: safety, result: hang}
  - {at: 131s, for: 14s, partition: [[leader], [followers, store]], optional: true}
  - {at: 150s, target: safety, result: success}
  - {at: 152s, for: 4s, crash: n3, disk: torn}
  - {at: 165s, work: {id: c, action: cache_purge}, on: n7, every: 30ms, count: 200, optional: true}
  - {at: 170s, for: 2s, crash: n7}
  - {at: 190s, for: 5s, disk: error, of: n6}
  - {at: 203s, trigger: circuit_restart, on: n6, reason: drill}
  - {at: 204s, for: 6s, crash: n6, disk: torn}
  - {at: 215s, stop: leader, as: old, optional: true}
  - {at: 240s, restart: old, optional: true}
  - {at: 250s, pause_recovery: true, reason: drill, optional: true}
  - {at: 280s, pause_recovery: false, reason: drill, optional: true}
eventually: [leader_returns]
