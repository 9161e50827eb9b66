# An action waits for another one when its leader loses the lease. The same member leads again after some polls as a
# follower, and meets the fault anew at its next poll.
version: 2
name: blocked-in-a-former-leadership
description: block_is_real, a block ends with the leadership
seeds: 2
duration: 40s
cluster: {nodes: 3, config: {lease_ttl: 10000ms, poll_interval: 3000ms, cooldowns: {safe_mode: 1s}}}
timeline:
  - {at: 20s, health: {n2: {failed_components: 3}}}
  - {at: 20s, health: {n3: {failed_components: 2}}}
  - {at: 25s, store: flushall}
