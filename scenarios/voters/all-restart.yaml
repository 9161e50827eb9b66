# The power fails: all nodes are gone at once and back ten seconds later, with what their disks had
# synced. The promises are there; the next epoch is higher than the last.
include: ../lease.inc.yaml
name: all-restart
description: R3, promises survive everybody's crash
tags: [voter, crash]
duration: 120s
timeline:
  - {at: 30s, for: 10s, crash: all, disk: torn}
expect:
  - {by: 62s, after: 41s, leader: any}
  - {event: voter_unfit, count: 0}
  - {at: 110s, of: leader, state: {epoch: 2}}
always: [promise_only_rises]
eventually: [leader_returns, members_listed, leadership_stable]
