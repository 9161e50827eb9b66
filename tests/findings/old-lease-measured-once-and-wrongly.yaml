# Two members are upgraded and get a shorter lease_ttl at once. The clock of Redis is set forward as they first measure
# the old leader's lease, and that leader stands still before they can measure again. Found by muster fuzz.
version: 1
name: old-lease-measured-once-and-wrongly
defends: R5, one wrong measurement does not shorten the wait
seeds: 1..20
duration: 40s
cluster:
  nodes: 3
  config: {release: 0.1.0, lease_ttl: 8s, renew_deadline: 3s, poll_every: 600ms, heartbeat_every: 1s}
  configs: {newer: {release: this, lease_ttl: 4s}}
timeline:
  - {at: 13s, switchover: n1, optional: true}
  - {at: 16s, crash: [n2, n3]}
  - {at: 16s, restart: [n2, n3], config: newer}
  - {at: 17s, clock: store, step: 5s}
  - {at: 17s, pause: leader, optional: true}
always: [one_valid_lease]
