# Two members are upgraded at once, and never see a leader of 0.1.0. When one of them dies, the other cannot count the
# old member's vote: its attempt fails, and the old one leads.
version: 1
name: old-vote-cannot-be-counted
defends: leader_returns, an attempt in vain during an upgrade
seeds: 7
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 4000ms, heartbeat_every: 800ms, release: 0.1.0}
  configs: {newer: {release: this}}
timeline:
  - {at: 7s, for: 3s, crash: n3}
  - {at: 8s, stop: n1}
  - {at: 9s, restart: n1, config: newer}
  - {at: 9s, stop: n2}
  - {at: 9.2s, restart: n2, config: newer}
  - {at: 20s, crash: n2}
eventually: [leader_returns]
