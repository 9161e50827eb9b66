version: 2
name: change-is-undone
description: "R21, a member waits again when a majority returns to authority: voters"
seeds: 1..10
duration: 200s
cluster: {nodes: 3, configs: {store: {authority: store}, voters: {authority: voters}}}
timeline:
  - {at: 20s, switchover: n3, optional: true}
  - {at: 30s, stop: [n1, n2]}
  - {at: 35s, restart: [n1, n2], config: store}
  - {at: 55s, stop: n2}
  - {at: 58s, restart: n2, config: voters}
  - {at: 80s, for: 70s, partition: [[n2, n3], [store]]}
  - {at: 149s, partition: [[n1], [store]]}
  - {at: 149.5s, store: flushall}
always: [one_valid_lease, one_leader_per_epoch]
