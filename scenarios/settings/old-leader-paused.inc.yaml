# The followers of a paused leader of version 0.1.0 are upgraded with a much shorter lease_ttl. They never see it
# renew, so they cannot measure its lease, and Redis evicts the record.
version: 1
tags: [settings, upgrade, pause]
seeds: 1..20
duration: 110s
cluster:
  nodes: 3
  config: {release: 0.1.0, heartbeat_every: 1s, lease_ttl: "${OLD}"}
  configs: {upgraded: {release: this, lease_ttl: 4s, old_lease_ttl: "${STATED:0s}"}}
timeline:
  - {at: 42s, switchover: n3, optional: true}
  - {at: 50s, crash: [n1, n2]}
  - {at: 50s, pause: n3, for: 40s}
  - {at: 50100ms, restart: [n1, n2], config: upgraded}
  - {at: 51s, store: evict, key: leader}
