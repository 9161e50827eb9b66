# An upgrade: one node after the other is stopped and started again. Each handover is planned, so
# the cluster is never longer without a leader than a renewal, and every node ends up listed.
include: ../lease.inc.yaml
name: rolling-restart
description: R12, an upgrade that stops one node at a time costs no failover
tags: [lease, shutdown]
duration: 180s
timeline:
  - {at: 30s, stop: n1}
  - {at: 35s, restart: n1}
  - {at: 70s, stop: n2}
  - {at: 75s, restart: n2}
  - {at: 110s, stop: n3}
  - {at: 115s, restart: n3}
expect:
  - {event: stopped, count: 3}
  - {by: 33s, after: 31s, leader: any}
  - {during: [34s, 69s], leader: any}
  - {during: [74s, 109s], leader: any}
  - {during: [114s, 180s], leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
