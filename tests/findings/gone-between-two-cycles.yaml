# n3 does not hear of its health for a second. That is told to it by a sample between two cycles (poll_interval is
# longer than heartbeat_every), so to its orchestrator the fault was never gone, and it owes no second word.
version: 2
name: gone-between-two-cycles
description: a fault is gone to who decides on it when a cycle has found it gone
seeds: 1..3
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, request_timeout: 400ms, poll_every: 600ms,
           heartbeat_every: 1200ms, poll_interval: 2400ms}
timeline:
  - {at: 12s, health: {n3: {accuracy: 0.5}}}
  - {at: 20s, for: 1s, partition: [[n3], [health]]}
eventually: [faults_answered]
