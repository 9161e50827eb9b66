# The leader's way to the store opens and closes every two seconds for half a minute. Whatever it
# makes of that, two never lead, and the cluster is calm once the network is.
include: ../lease.inc.yaml
name: flapping-store-link
description: R11, a flapping link costs at most one change of the leader at a time
tags: [partition, flapping]
duration: 120s
timeline:
  - {at: 30s, for: 2s, partition: [[leader], [store]], optional: true}
  - {at: 34s, for: 2s, partition: [[leader], [store]], optional: true}
  - {at: 38s, for: 2s, partition: [[leader], [store]], optional: true}
  - {at: 42s, for: 2s, partition: [[leader], [store]], optional: true}
  - {at: 46s, for: 2s, partition: [[leader], [store]], optional: true}
  - {at: 50s, for: 2s, partition: [[leader], [store]], optional: true}
  - {at: 54s, for: 2s, partition: [[leader], [store]], optional: true}
  - {at: 58s, for: 2s, partition: [[leader], [store]], optional: true}
expect:
  - {event: leader_lost, at_most: 1}
always: [unknown_read_first]
eventually: [leader_returns, members_listed, leadership_stable]
