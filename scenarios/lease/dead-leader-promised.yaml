# n3 cannot read the store while n1 hands over to n2 and n2 back to n1, so it still waits for the leadership before
# those. n1 dies for good. When n3's wait is over, n1's record has not moved for two renewals: to promise it would begin
# another wait of a lease_ttl, and nobody could lead for so long.
version: 2
name: dead-leader-promised
description: R5, a voter does not promise who has not renewed for longer than a renew_every
seeds: 1..30
duration: 55s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 667ms, poll_every: 1s, heartbeat_every: 2s}
timeline:
  - {at: 20s, switchover: n1}
  - {at: 29.8s, for: 4s, partition: [[n3], [store]]}
  - {at: 30.1s, switchover: n2}
  - {at: 31s, switchover: n1}
  - {at: 33.8s, crash: n1}
eventually: [leader_returns]
