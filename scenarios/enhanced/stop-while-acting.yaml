# The leader is asked to stop while the first step of a chain runs. It lets it end, and records the end
# at once: nobody will be there to verify it.
version: 2
name: stop-while-acting
description: R12, what ends during a shutdown has its terminal record
tags: [enhanced, shutdown]
seeds: 1..5
include: policies.inc.yaml
targets: {power: {runs: reduce_power_load, takes: 4s}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {when: target_started, stop: leader, as: old}
expect:
  - {result: success, action: reduce_power_load, of: old, count: 1}
  - {event: stopped, of: old, count: 1}
always: [one_terminal_record, history_kept]
eventually: [intents_end, leader_returns]
