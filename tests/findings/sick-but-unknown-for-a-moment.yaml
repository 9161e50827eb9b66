# The health source of a sick member does not answer one sample, so the member publishes that its health is unknown. The
# cooldown ends meanwhile. `block_is_real` demanded the action although the leader knew of no fault.
version: 2
name: sick-but-unknown-for-a-moment
description: a fault that was out of sight waits for the next poll
seeds: 3
duration: 40s
cluster: {nodes: 3, config: {lease_ttl: 7500ms, poll_interval: 3000ms, cooldowns: {safe_mode: 5s}}}
timeline:
  - {at: 10s, crash: any}  # hits n2
  - {at: 14.5s, for: 13.6s, slow: leader, by: 1.6s}  # hits n1
  - {at: 20s, health: {n1: {failed_components: 2}}}
  - {at: 32s, for: 1s, partition: [[all], [health]]}
