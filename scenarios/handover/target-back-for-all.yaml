# No member reaches the target, and the leader asks the voters who can do more. Then the target is back. The voters ask
# it later than the leader did, and so seem to reach more. The leader asks once more before it hands over, and leads on.
version: 2
name: target-back-for-all
description: R12, a leader does not hand over for a target that answers again
tags: [handover, targets]
seeds: 1..40
duration: 80s
cluster: {nodes: 3, config: {lease_ttl: 4s, recovery_actions: {safe_mode: {timeout: 12s}}}}
health: {n3: [{at: 4s, failed_components: 2}]}
targets: {modes: {runs: safe_mode, takes: 9s}}
timeline:
  - {at: 30s, for: 17s, partition: [[all], [modes]]}
expect:
  - {counter: elections, count: 1}
