# The syncs of two voters fail while there is no leader. What was written may be on the disk or
# not; a pair that was perhaps promised is never contradicted. Nobody leads on one promise; when
# the disks work again a leader is elected.
include: ../lease.inc.yaml
name: disk-errors
description: R3 and R7, a failed fsync is no promise
tags: [voter, disk]
duration: 150s
timeline:
  - {at: 25s, for: 50s, disk: error, of: [n2, n3]}
  - {at: 30s, stop: leader, as: old}
  - {at: 32s, restart: old}
expect:
  - {by: 75s, event: promise_failed}
  - {during: [31s, 75s], leader: none}
  - {by: 110s, after: 75s, leader: any}
always: [promise_only_rises]
eventually: [leader_returns, members_listed, leadership_stable]
