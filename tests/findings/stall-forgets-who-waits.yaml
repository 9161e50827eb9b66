# A sick member waits for a cooldown, and the leader stands still until just before its end. Its overdue poll came
# before it had new echoes, and made it forget the member until the next poll.
version: 2
name: stall-forgets-who-waits
description: what was blocked is looked at again as soon as the block is over
seeds: 1..5
duration: 60s
cluster: {nodes: 3, config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 28s, health: {n2: {failed_components: 3}}}
  - {when: action_ended, of: n1, then: 8.6s, pause: n1, for: 1.35s}
