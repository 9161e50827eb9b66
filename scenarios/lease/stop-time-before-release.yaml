# A renewal is under way when an operator asks its leader to step down. Its answer shows a record that is to be given
# back, but not before what the leader had begun has had stop_time to end: the tombstone frees the others at once.
version: 2
name: stop-time-before-release
description: R14, two leaders' actions do not run beside each other
seeds: 1..60
duration: 40s
cluster: {process: muster, nodes: 3, config: {stop_time: 100ms, jitter: 10ms}}
network: {latency: 2ms}
targets: {t: {runs: default, takes: 20s}}
timeline:
  - {after: 29900ms, when: executed, of: leader, step_down: leader}
always: [lease_cancels]
