# n4, a member without a vote, does not reach the store for so long that its record there expires. A second
# n4 is started, sees nobody with its name, and says that it is joining; then the first one is back. It has
# joined long ago: the newcomer refuses, whichever has the lower incarnation.
version: 2
name: twin-of-one-who-was-away
description: R9, a newcomer does not drive out a member that has joined
tags: [lease, twin, partition]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 4, voters: 3, config: {heartbeat_every: 2500ms}}
timeline:
  - {at: 30s, for: 40s, partition: [[n4], [store]]}
  - {at: 68s, twin: n4, as: second}
expect:
  - {by: 100s, event: duplicate_id, of: second, count: 1}
  - {event: duplicate_id, count: 1}
  - {event: joined, of: second, count: 0}
always: [twin_refuses]
assumptions: {unique_ids: true}  # it holds all the same
