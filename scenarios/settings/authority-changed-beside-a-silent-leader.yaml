# An operator changes the authority from the voters to the store. The leader stands still, and the
# others restart with the new setting, so they have never seen the leader move; then Redis
# forgets the leader. What its settings in Redis say keeps them from leading beside it.
version: 2
name: authority-changed-beside-a-silent-leader
description: R1, who trusts the store does not lead beside a leader of the voters that has been silent since before it came
tags: [settings, authority, pause, store]
seeds: 1..50
duration: 200s
cluster: {nodes: 3, config: {authority: voters, heartbeat_every: 3s}, configs: {store: {authority: store}}}
timeline:
  - {at: 40s, switchover: n1, optional: true}
  - {at: 60s, crash: [n2, n3]}
  - {at: 60100ms, pause: n1, for: 24s}
  - {at: 61s, restart: [n2, n3], config: store}
  - {at: 62s, store: evict, key: leader}
  - {at: 110s, stop: n1}
  - {at: 111s, restart: n1, config: store}
expect:
  - {after: 61s, by: 110s, event: leader_elected, count: 0}
  - {by: 190s, after: 112s, leader: any}
always: [one_valid_lease]
eventually: [leader_returns]
