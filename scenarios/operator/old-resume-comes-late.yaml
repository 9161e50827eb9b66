# A leader that is cut off is asked to resume, and only its own disk hears of it. Its successor is
# paused again by an operator. When the old one comes back with its later number of an earlier
# epoch, the newest word still counts.
include: ../lease.inc.yaml
name: old-resume-comes-late
description: R16, an operator's newest word counts, whatever an earlier leader could not make durable
tags: [operator, pause, partition]
duration: 150s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, takes: 200ms}}
timeline:
  - {at: 23s, for: 1ms, pause: leader, as: old}
  - {at: 24s, pause_recovery: true}
  - {at: 30s, for: 40s, partition: [[old], [store]]}
  - {at: 31s, pause_recovery: false, on: old}
  - {at: 32s, pause_recovery: true, on: old}
  - {at: 33s, pause_recovery: false, on: old}
  - {at: 60s, pause_recovery: true}
expect:
  - {by: 59s, after: 45s, leader: {not: old}}
  - {by: 61s, after: 60s, event: pause_durable, count: 1}
  - {during: [75s, 150s], state: {recovery: paused}}
  - {target: modes, accepted: 0}
always: [pause_kept]
eventually: [leader_returns, faults_answered]
