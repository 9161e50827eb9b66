# The power fails as the only voter is elected, and Redis loses its last second. The epoch is on the voter's disk by then.
version: 2
name: sole-voter-loses-power
description: R3, a sole voter stores its epoch before it leads
tags: [authority, crash, store]
seeds: 1..20
duration: 60s
cluster: {nodes: 1}
store: {persistence: everysec}
disk: {sync: 20ms}
timeline:
  - {when: leader_elected, crash: n1, disk: torn, for: 1s}
  - {when: leader_elected, store: crash, for: 1s}
expect: [{at: 59s, of: n1, state: {epoch: 2}}]
always: [one_leader_per_epoch]
