version: 2
duration: 15s
cluster:
  config:
    lease_ttl: 3s
    poll_interval: 1s
    recovery_actions: {safe_mode: {runs_on: subject}}
targets:
  machine: {runs: safe_mode, takes: 1s}
timeline:
  - {at: 7s, health: {follower: {failed_components: 3}}}
expect: [{action: safe_mode, result: success, count: 1}]
