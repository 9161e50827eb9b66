# n3 gives the leadership up to n2 when a bid of n1, held up by a partition, arrives: it writes over the record that
# names n2. n1 takes it back, and nobody knows the name any more. `handover_kept` did. Found by muster fuzz.
version: 2
name: late-bid-takes-the-name
description: a successor's name lasts as long as the record that bears it
seeds: 1..20
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 3s, request_timeout: 300ms, poll_every: 400ms, heartbeat_every: 1600ms}
timeline:
  - {at: 5s, store: flushall}
  - {at: 8.98s, for: 2.3s, partition: [[n1], [store]]}
  - {at: 11.26s, switchover: n2, optional: true}
