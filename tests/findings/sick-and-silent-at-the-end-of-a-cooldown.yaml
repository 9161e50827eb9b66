# A sick member is cut off until just before its cooldown ends. The leader has no fresh record of it then, and rightly
# waits for its next poll; block_is_real called that late.
version: 2
name: sick-and-silent-at-the-end-of-a-cooldown
description: nobody is recovered by an old record
seeds: 5
duration: 30s
cluster:
  nodes: 3
  config:
    lease_ttl: 9000ms
    heartbeat_every: 2s
    poll_interval: 2700ms
    cooldowns: {safe_mode: 5s}
timeline:
  - {at: 3s, health: {n1: {failed_components: 2}}}
  - {at: 10s, for: 1s, disk: error}
  - {at: 17.7s, for: 5s, partition: [[n1], [store]]}
