# n3 is slow and says why it does not restart its circuit 200 ms after it has asked for its health. Meanwhile the
# circuit was closed and is open again, which the world calls a fault only from a second later on: the word did not
# count for it.
version: 2
name: circuit-closed-for-a-moment
description: one word is enough for a fault that its process has not seen go
seeds: 1..4
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, request_timeout: 400ms, poll_every: 600ms,
           heartbeat_every: 2400ms, poll_interval: 2400ms, thresholds: {circuit_open_duration: 0s},
           orchestrator: enhanced, recovery_policies: {power_fault: {escalation_chain: [{action: reduce_power_load}]}}}
timeline:
  - {at: 10s, dry_run: true}
  - {at: 18s, for: 8s, slow: n3, by: 300ms}
  - {at: 20s, health: {n3: {circuit_breaker: OPEN}}}
  - {at: 22.000s, health: {n3: {circuit_breaker: CLOSED}}}
  - {at: 22.001s, health: {n3: {circuit_breaker: OPEN}}}
eventually: [faults_answered]
