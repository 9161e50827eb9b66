# The link between two nodes is cut. Members meet in the store, not with one another, so nothing may
# happen at all: no election, no suspicion.
include: ../lease.inc.yaml
name: partial
description: R4, the store is where members meet; a cut between two of them is nothing
tags: [partition]
duration: 90s
timeline:
  - {at: 30s, for: 30s, partition: [[n1], [n2]], optional: true}
expect:
  - {event: leader_elected, count: 1}
  - {event: leader_lost, count: 0}
  - {event: member_suspect, count: 0}
eventually: [leader_returns, members_listed, leadership_stable]
