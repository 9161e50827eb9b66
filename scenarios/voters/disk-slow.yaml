# Two disks take a second for every sync. Promises come late, but they come within confirm_timeout.
include: ../lease.inc.yaml
name: disk-slow
description: R3, a slow promise is still a promise
tags: [voter, disk, slow]
duration: 120s
timeline:
  - {at: 25s, for: 60s, disk: slow, of: [n1, n2], latency: 1s}
  - {at: 30s, crash: leader, for: 50s}
expect:
  - {by: 56s, after: 31s, leader: any}
  - {event: leader_lost, count: 0}
eventually: [members_listed]
