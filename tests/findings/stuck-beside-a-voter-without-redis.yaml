# The leader's disk takes no writes, and another voter does not reach Redis. The third member alone is no majority, so
# the leader rightly leads on. Found by muster fuzz, as a false alarm of stuck_leader_leaves.
version: 2
name: stuck-beside-a-voter-without-redis
description: R12, a stuck leader need not hand over while no majority can elect a successor
seeds: 1..5
duration: 55s
cluster: {nodes: 3, config: {lease_ttl: 4s, heartbeat_every: 800ms}}
health: {n3: [{at: 4s, failed_components: 2}]}
timeline:
  - {at: 7s, switchover: n1, optional: true}
  - {at: 10s, partition: [[n2], [store]]}
  - {at: 20s, disk: read_only, on: leader}
expect:
  - {event: stuck, at_least: 1}
  - {during: [20s, 55s], leader: n1}
