# n3 restarts on a slow disk. It publishes its health only once it has read which cluster it belongs to.
# Found by muster fuzz.
version: 2
name: restart-on-a-slow-disk-under-a-policy
description: the bounds on a member's status count from when it has read its disk
seeds: 1..5
duration: 70s
cluster: {nodes: 3, config: {lease_ttl: 4s, heartbeat_every: 800ms, policy: {name: self_test}}}
timeline:
  - {at: 20s, for: 20s, disk: slow, latency: 400ms}
  - {at: 30s, for: 1s, stop: n3}
always: [situation_is_true]
