# A sick member waits for a cooldown, and the leader stands still until just before its end. Its overdue poll came
# before it had new echoes, and made it forget the member until the next poll.
version: 1
name: stall-forgets-who-waits
defends: what was blocked is looked at again as soon as the block is over
seeds: 6
duration: 30s
cluster: {nodes: 3, config: {lease_ttl: 9000ms, poll_interval: 2700ms, cooldowns: {safe_mode: 3s}}}
timeline:
  - {at: 10s, health: {n2: {failed_components: 3}}}
  - {at: 11.9s, for: 10s, pause: leader}
  - {at: 24s, for: 1s, pause: n1}
