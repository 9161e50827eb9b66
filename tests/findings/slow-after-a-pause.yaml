# n3 is slow, and stands still for 10 ms meanwhile: `handover_kept` takes it for quick from then on.
version: 2
name: slow-after-a-pause
description: a slow member that was paused is still slow
seeds: 1..3
duration: 36s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 667ms, poll_every: 1s, heartbeat_every: 2s}
network: {latency: 30ms..33ms}
timeline:
  - {at: 18s, switchover: n1}
  - {at: 23.9s, for: 10s, slow: n3, by: 4s}
  - {at: 24.5s, for: 10ms, pause: n3}
  - {at: 27.85s, step_down: n1}
  - {after: 27s, when: leader_elected, of: n2, then: 3s, switchover: n1, on: n2, optional: true}
  - {after: 30s, when: leader_lost, of: n2, then: 20ms, crash: n1, optional: true}
