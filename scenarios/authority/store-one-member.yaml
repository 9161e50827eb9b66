# A member alone with a store. It is restarted within the TTL of its record, which it does not take
# for its own: a new incarnation waits until it has ended.
version: 2
name: store-one-member
description: R9, a new incarnation does not adopt the record of the old one
tags: [authority, crash]
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 1, config: {authority: store}}
timeline:
  - {at: 30s, for: 1s, crash: n1}
expect:
  - {by: 14s, leader: n1}
  - {during: [31s, 42s], leader: none}
  - {by: 50s, after: 42s, leader: n1}
  - {at: 89s, of: n1, state: {epoch: 2}}
always: [one_leader_per_epoch, one_valid_lease]
eventually: [leader_returns, leadership_stable]
