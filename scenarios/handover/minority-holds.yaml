# The followers cannot take the ledger to their disks, which are read-only; they echo, so the leader
# goes on leading. It starts nothing of the cluster until one of the disks is well again.
include: handover.inc.yaml
name: minority-holds
description: R16, an action that a minority holds does not start
tags: [handover, disk]
timeline:
  - {at: 29s, disk: read_only, of: followers}
  - {at: 80s, disk: good, of: all}
expect:
  - {during: [29s, 80s], leader: any}
  - {at: 80s, target: modes, accepted: 0}
  - {by: 79s, after: 30s, result: cancelled, action: safe_mode, at_least: 1}
  - {target: modes, at_least: 1}
