# n3's link to the store is slow when n3 sends its last renewal and crashes: the renewal arrives two seconds later, and
# the record lives from then. `leader_returns` counted from the crash. Found by muster fuzz.
version: 2
name: sent-before-the-crash
description: it is calm when what the dead have sent has arrived
seeds: 1..20
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 3s, poll_every: 400ms, heartbeat_every: 2s}
timeline:
  - {at: 8s, for: 1s, link: n3-store, latency: 2s}
  - {at: 9s, crash: leader}
eventually: [leader_returns]
