# The store was slow for a second only, but what reached it then is executed six seconds later, and a bid of a member
# that is gone stands in everybody's way. `leader_returns` counted from the fault's end. Found by muster fuzz.
version: 2
name: held-up-until-after-the-fault
description: it is calm when what a fault has held up is through
seeds: 1..10
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 3s, poll_every: 200ms, heartbeat_every: 800ms}
timeline:
  - {at: 4.02s, for: 1s, store: slow, latency: 6s}
  - {at: 8s, store: flushall}
  - {at: 8s, stop: n3}
eventually: [leader_returns]
