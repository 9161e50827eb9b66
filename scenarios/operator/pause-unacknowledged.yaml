# The leader is cut off from the others' disks when it is asked to pause: it stops at once and does
# not acknowledge. When it loses the leadership, it says that nobody knows whether the pause holds.
include: ../lease.inc.yaml
name: pause-unacknowledged
description: R16, a pause is acknowledged only when a majority has it on disk
tags: [operator, pause, partition]
duration: 120s
timeline:
  - {at: 29s, for: 1ms, pause: leader, as: old}
  - {at: 30s, for: 30s, partition: [[old], [store]]}
  - {at: 31s, pause_recovery: true}
  - {at: 32s, trigger: safe_mode, on: old}
expect:
  - {result: skipped_paused, action: safe_mode, of: old, count: 1}
  - {event: pause_refused, of: old, count: 1}
  - {event: pause_durable, count: 0}
  - {by: 60s, after: 45s, leader: {not: old}}
eventually: [leader_returns]
