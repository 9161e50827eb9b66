# The leader was cut off, comes back and takes its old record back; the answers to that and to its next bid for the lead
# are lost. A replica that lags shows the old record once more, and it is about to take that back, too. Then the primary
# is there again and shows that it has won: what it had to take back is gone, and its new lease must stay.
# It needs polls that are rarer than heartbeats, and so gets a note.
version: 2
name: release-of-the-past
description: R5, a leader does not release its own record
seeds: 1..50
duration: 60s
cluster: {nodes: 3, start: 0s..1s, config: {poll_every: 3s, heartbeat_every: 1100ms}}
store: {replicas: 2}
timeline:
  - {at: 1s, store: failover, replica: 1, for: 1s}
  - {at: 40s, partition: [[leader], [store]], for: 12s}
  - {at: 40s, partition: [[store.1], [store.2]], for: 18s}
  - {after: 40s, when: zombie_released, store: lose_reply, optional: true}
  - {after: 40s, when: campaign, store: lose_reply, optional: true}
  - {after: 40s, when: campaign, then: 20ms, store: failover, replica: 2, optional: true}
  - {after: 40s, when: campaign, then: 1600ms, store: failover, replica: 1, optional: true}
always: [one_valid_lease]
