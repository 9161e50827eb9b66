# An operator changes the authority from the voters to the store by a rolling restart. The first member
# with the new setting would take the leadership as soon as Redis shows no leader. A leader by promises is
# paused, and Redis forgets its record: the member waits until all have the same setting.
version: 2
name: authority-changed-to-store
description: a member that trusts the store does not lead beside one that the voters elected
tags: [settings, authority, pause, store]
seeds: 1..50
duration: 260s
cluster: {nodes: 3, config: {authority: voters}, configs: {store: {authority: store}}}
timeline:
  - {at: 40s, switchover: n1, optional: true}
  - {at: 60s, stop: n3}
  - {at: 61s, restart: n3, config: store}
  - {at: 100s, pause: n1, for: 13s}
  - {at: 100100ms, store: evict, key: leader}
  - {at: 140s, stop: n1}
  - {at: 141s, restart: n1, config: store}
  - {at: 170s, stop: n2}
  - {at: 171s, restart: n2, config: store}
expect:
  - {during: [115s, 170s], leader: none}
  - {by: 99s, event: setting_differs, at_least: 2}
  - {by: 240s, after: 172s, leader: any}
always: [one_valid_lease]
eventually: [leader_returns]
