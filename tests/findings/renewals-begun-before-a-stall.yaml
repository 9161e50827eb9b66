# A slow leader has three renewals under way when it stalls. It rightly starts its program only
# when a later one is confirmed.
version: 2
description: program_restarted does not count the renewals that were begun before a stall
seeds: 3150
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, heartbeat_every: 800ms, while_leading: [scheduler]}
  configs: {witness: {while_leading: null}}
lenient: true
timeline:
  - {at: 0s, crash: n3}
  - {at: 0s, restart: n3, config: witness}
  - {at: 2s, for: 21ms, crash: any}
  - {at: 2s, slow: all, by: 350ms}
  - {at: 11s, store: forget_scripts}
  - {at: 12s, store: forget_scripts}
