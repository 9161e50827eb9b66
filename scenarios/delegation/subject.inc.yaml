# A follower fails, and the leader has safe_mode run on it. The target checks nothing itself.
version: 2
tags: [recovery, delegation]
seeds: 1..10
duration: 90s
assumptions: {fencing_targets: false}
cluster:
  config:
    poll_interval: 2s
    recovery_actions: {safe_mode: {runs_on: subject, timeout: 50s}}
targets:
  machine: {runs: safe_mode, takes: 3s, fences: false, deduplicates: false, on_crash: dies}
timeline:
  - {at: 25s, name: follower, as: sick}
  - {at: 30s, health: {sick: {failed_components: 3}}}
