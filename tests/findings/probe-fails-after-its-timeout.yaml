# A probe takes longer than `probe_timeout`, which opens the circuit again.
# `attempts_wait` counted from the late failure instead. Found by muster fuzz.
version: 2
name: probe-fails-after-its-timeout
description: a circuit opens again when its probe is overdue
seeds: 1
lenient: true
duration: 30s
cluster:
  nodes: 1
  config:
    poll_interval: 1s
    recovery_actions: {safe_mode: {cooldown: 2s}}
    action_breaker: {failure_threshold: 2, recovery_timeout: 4s, probe_timeout: 500ms}
disk: {file_kib: 1024}
targets: {things: {runs: default, takes: 1s, result: fail}}
timeline:
  - {at: 10s, health: {n1: {failed_components: 3}}}
