# An action that has ended does not hold the lease back, here with Redis as the authority.
version: 2
name: release-after-an-action
description: R22, only an open action delays the release
tags: [lease, crash]
seeds: 1..20
duration: 70s
cluster: {nodes: 2, config: {authority: store}}
timeline:
  - {at: 25s, trigger: safe_mode}
  - {at: 30s, crash: leader, disk: cached, for: 2s}
expect:
  - {result: success, action: safe_mode, count: 1}
  - {event: predecessor_released, count: 1}
  - {leaderless: {longest: 3s}}
always: [one_valid_lease]
