# The leader dies and starts again two seconds later, while the record of its former life still
# stands. Half a second after that it stands still. It has no part in what the record says: the
# lease was its former life's.
version: 2
name: restarted-inside-its-lease
description: R9, an incarnation never adopts another's record, not even one with its own id
tags: [lease, crash, pause]
seeds: 1..20
duration: 100s
cluster: {nodes: 3}
timeline:
  - {at: 30s, crash: leader, as: old}
  - {at: 32s, restart: old}
  - {at: 32500ms, pause: old, for: 28s}
expect:
  - {by: 51s, leader: {not: old}}
  - {by: 80s, after: 61s, leader: any}
always: [one_valid_lease]
eventually: [leader_returns, members_listed]
