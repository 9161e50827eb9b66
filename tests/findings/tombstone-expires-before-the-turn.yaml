# The successor that an operator names is dead. The tombstone with its name expires after lease_ttl, long before
# confirm_timeout, and another member campaigns; `handover_kept` demanded the longer wait. Found by muster fuzz.
version: 2
name: tombstone-expires-before-the-turn
description: handover_kept, members let a successor pass only while a tombstone names it
seeds: 1..5
duration: 40s
cluster: {nodes: 3, config: {lease_ttl: 4s, confirm_timeout: 10s}}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 30s, crash: n2}
  - {at: 30s, switchover: n2}
expect:
  - {by: 36s, after: 31s, event: leader_elected}
