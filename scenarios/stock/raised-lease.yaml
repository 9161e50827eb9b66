# Two of three members of version 0.1.0 are upgraded with a longer lease_ttl, for which the third one's vote does not count.
# Members go back and forth between the versions, and an attempt to lead that is in vain costs much time.
version: 1
name: stock-raised-lease
defends: what muster fuzz starts from holds without faults
duration: 56s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    release: 0.1.0
    lease_ttl: 4s
    confirm_timeout: 16s
    renew_every: 800ms
    renew_deadline: 2600ms
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
  configs:
    longer: {release: this, lease_ttl: 8s, renew_deadline: 5s, old_lease_ttl: 4s}
timeline:
  - {at: 6s, crash: [n1, n2]}
  - {at: 6s, restart: [n1, n2], config: longer}
fuzz:
  surroundings: true
  from: 12s
  until: 26s
  faults: [stop, restart, switchover]
  often: [crash, partition, pause, store_evict]
  length: 1ms..12s
  count: 1..4
eventually: [leader_returns, members_listed]
