# Only the leader's own disk hears of a pause: the others are cut off from the store. The leader
# stops, and does not acknowledge. It dies; the others, who have never heard of it, recover. Had it
# been acknowledged, they would act against an operator's word.
include: ../lease.inc.yaml
name: pause-on-one-disk
description: R16, a pause that one disk holds is not acknowledged
tags: [operator, pause, partition, crash]
duration: 150s
cluster: {config: {poll_interval: 5s}}
health:
  n1: [{at: 25s, components: {radio: FAILED, power: FAILED}}]
  n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]
  n3: [{at: 25s, components: {radio: FAILED, power: FAILED}}]
targets: {modes: {runs: safe_mode, takes: 200ms}}
timeline:
  - {at: 22s, for: 1ms, pause: leader, as: old}
  - {at: 22500ms, for: 50s, partition: [[followers], [store]]}
  - {at: 23s, pause_recovery: true}
  - {at: 28s, crash: old}
expect:
  - {event: pause_asked, of: old, count: 1}
  - {at: 72s, target: modes, accepted: 0}
  - {by: 110s, after: 72s, leader: {not: old}}
  - {target: modes, at_least: 1}
eventually: [leader_returns, faults_answered]
