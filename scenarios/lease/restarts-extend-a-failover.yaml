# A majority is up at every instant. But the leader and then a follower restart, and each waits a full lease, so the
# outage exceeds the failover bound as counted from the crash.
version: 2
name: restarts-extend-a-failover
description: R5, the failover bound counts from the last restart of a voter
tags: [lease, crash]
seeds: 1..20
duration: 90s
cluster: {nodes: 3}
timeline:
  - {at: 39s, name: follower, as: second}
  - {at: 40s, crash: leader, for: 9s}
  - {at: 50s, crash: second, for: 500ms}
expect:
  - {event: leader_elected, count: 2}
  - {after: 64s, by: 71s, event: leader_elected}
always: [voter_waits]
eventually: [leader_returns]
