# The course of ledger-changes-hands and ledger-with-bandwidth. Never run by itself.
include: few-events.inc.yaml
duration: 13s
cluster:
  config: {poll_interval: 500ms}
health:
  n1: [{at: 10s, failed_components: 2}]
  n2: [{at: 10s, failed_components: 2}]
  n3: [{at: 10s, failed_components: 2}]
targets:
  modes: {runs: safe_mode, takes: 50ms}
timeline:
  - {after: 10s, when: target_started, then: 100ms, step_down: leader}
expect: [{event: target_started, count: 1}]
always: [history_held]
