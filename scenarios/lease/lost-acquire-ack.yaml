# The leader dies. When a candidate campaigns, the store executes its acquire, but the answer is
# lost with the connection. It must not try again blindly: it finds its own attempt in the record
# and goes on with it, so that the next epoch is 2 and not 3.
include: ../lease.inc.yaml
name: lost-acquire-ack
description: R15, a lost acknowledgement is recognised by the attempt in the record
tags: [lease, store]
duration: 90s
timeline:
  - {at: 30s, crash: leader}
  - {after: 31s, when: campaign, store: lose_reply, on: all}
expect:
  - {by: 52s, after: 31s, event: reset}
  - {by: 52s, after: 31s, leader: any}
  - {event: leader_elected, count: 2}
  - {at: 80s, of: leader, state: {epoch: 2}}
eventually: [leader_returns, leadership_stable]
