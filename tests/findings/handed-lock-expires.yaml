# A bridge hands the legacy lock to a successor that shuts down. The lock keeps that name for the bridge's confirm_timeout;
# `handover_kept` held the legacy member to its own, which is longer. Found by muster fuzz.
version: 2
name: handed-lock-expires
description: handover_kept, a member of the legacy wire lets a successor pass only while the lock names it
seeds: 1..10
duration: 90s
cluster:
  nodes: 3
  config: {coordinator: {wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}}}
timeline:
  - {at: 0s, crash: all}
  - {at: 1s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 30s, restart: n1}
  - {at: 40s, switchover: n2, optional: true}
  - {at: 50s, stop: n3}
  - {at: 50s, switchover: n3}
expect:
  - {by: 90s, after: 51s, event: leader_elected}
