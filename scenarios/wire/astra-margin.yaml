# The last renewal is at about 30s, so the lock lasts until 60s.
include: astra.inc.yaml
name: astra-margin
description: R6, the leader ends its lease early by the stated margin
cluster: {config: {margin: 10s}}
timeline:
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 40s, for: 50s, partition: [[n1], [store]]}
expect:
  - {at: 49s, leader: n1}
  - {by: 55s, event: leader_lost, of: n1, count: 1}
always: [one_valid_lease]
