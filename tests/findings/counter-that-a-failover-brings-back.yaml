# n3 promises n2's record late, when it had read its counter 1 already. A failover shows an older leader, and another
# one brings n2's record back: the same counter, read and echoed once more. `voter_waits` took that for a new echo, upon
# which a lease may rest.
version: 2
name: counter-that-a-failover-brings-back
description: only what is read after the promise begins a new wait
seeds: 2..9
duration: 26s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 300ms, heartbeat_every: 1200ms, recovery_policies: {}}
store: {replicas: 2}
timeline:
  - {at: 5s, store: failover, replica: 1}
  - {at: 9.8s, store: failover, replica: 2}
  - {at: 10s, switchover: n2}
  - {at: 10s, for: 600ms, disk: read_only, on: n3}
  - {after: 10s, when: acquired, then: 700ms, disk: slow, latency: 300ms, on: n3, for: 3s}
  - {after: 10s, when: acquired, then: 1300ms, pause: n2}
  - {after: 10s, when: acquired, then: 1700ms, store: failover, replica: 1}
  - {after: 10s, when: acquired, then: 2800ms, store: failover, replica: 2}
