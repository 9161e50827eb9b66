# At the very first campaign nobody's script is known to the store yet, and the answer that says
# so is lost on all three nodes. The candidates cannot know whether it was executed: they wait for
# their confirm_timeout, and one of them is elected at the next try.
include: ../lease.inc.yaml
name: lost-first-ack
description: R15, an acquire of unknown outcome is given up after confirm_timeout, not repeated
tags: [lease, store, start]
duration: 60s
timeline:
  - {when: campaign, store: lose_reply, on: all}
expect:
  - {by: 30s, leader: any}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, leadership_stable]
