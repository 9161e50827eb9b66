# Each node is killed in the moment in which it first holds the record, while its promise is on
# its way to the disk: the slot is torn. The other slot still holds the older promise, so the
# voter comes back fit, and every attempt that was cut off ends with its TTL.
include: ../lease.inc.yaml
name: torn-promise
description: R7, of two slots one always survives a crash
tags: [voter, disk, crash, campaign]
duration: 240s
disk: {sync: 5ms..20ms}
timeline:
  - {when: acquired, of: n1, then: 2ms, crash: n1, disk: torn, for: 3s}
  - {when: acquired, of: n2, then: 2ms, crash: n2, disk: torn, for: 3s}
  - {when: acquired, of: n3, then: 2ms, crash: n3, disk: torn, for: 3s}
expect:
  - {event: crash, at_least: 1}
  - {event: voter_unfit, count: 0}
  - {by: 150s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
