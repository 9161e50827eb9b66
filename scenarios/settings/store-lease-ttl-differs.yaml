# Two members trust the store, with a lease_ttl of 30s and of 15s. The one with the long lease stands
# still, and the store's clock was set back, so that its record stays for longer than it should: the other
# takes it for dead, but only when that lease has ended.
version: 2
name: store-lease-ttl-differs
description: where the store is the authority a record is dead only after its own length
tags: [settings, authority, pause, clock]
seeds: 1..50
duration: 200s
cluster: {nodes: 2, config: {authority: store, lease_ttl: 30s}, configs: {shorter: {lease_ttl: 15s}}}
timeline:
  - {at: 30s, stop: n2}
  - {at: 31s, restart: n2, config: shorter}
  - {at: 50s, switchover: n1, optional: true}
  - {at: 80s, clock: store, step: -60s}
  - {at: 80500ms, pause: n1, for: 27s}
expect:
  - {by: 190s, after: 120s, leader: any}
always: [one_valid_lease]
eventually: [leader_returns]
