# A new leader cannot reach one of its targets, and another one knows no epochs: it says so of both,
# waits for no more than one renew_every, and then acts where it can.
include: ../lease.inc.yaml
name: unsealed-target
description: R14, a target that could not be sealed is told of and not waited for
tags: [recovery, fencing, partition]
duration: 120s
cluster: {config: {recovery_actions: {restart_radio: {}, alert_ground: {}}}}
targets:
  modes: {runs: safe_mode}
  radio: {runs: restart_radio}
  pager: {runs: alert_ground, fences: false}
assumptions: {fencing_targets: false}
timeline:
  - {at: 29s, for: 60s, partition: [[followers], [radio]]}
  - {at: 30s, crash: leader, as: old}
  - {when: leader_elected, after: 30s, trigger: safe_mode}
  - {when: sealed, after: 30s, trigger: safe_mode}
expect:
  - {by: 55s, after: 31s, leader: {not: old}}
  - {by: 60s, after: 31s, event: unsealed, count: 2}
  - {by: 60s, after: 31s, event: sealed, count: 1}
  - {result: skipped_not_leader, action: safe_mode, count: 1}
  - {result: success, action: safe_mode, count: 1}
always: [sealed_first]
eventually: [leader_returns, intents_end]
