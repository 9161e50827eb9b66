# The leader is cut off from the store for 4 s, less than costs it its lease. The others publish once
# more after the cut, and die. When the leader reads again it sees their sequences advance, and does
# not decide with votes that are three heartbeats old: they count from the reading before.
# Found by muster fuzz.
include: ../lease.inc.yaml
name: old-votes-after-an-outage
description: a vote is as fresh as the reading before the one that showed it
duration: 60s
cluster: {config: {heartbeat_every: 400ms, poll_every: 600ms}}
timeline:
  - {at: 30s, for: 4s, partition: [[leader], [store]]}
  - {at: 30900ms, crash: followers}
always: [decided_with_quorum]
