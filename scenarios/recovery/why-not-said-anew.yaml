# n3 says why it does not act on a fault: others lead. It becomes the leader, and is told to act by hand, which hangs. Meanwhile
# the fault goes, and comes back when others lead again: that has to be said again.
version: 2
name: why-not-said-anew
description: every fault that is not acted on has its reason recorded
seeds: 1..20
duration: 50s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, request_timeout: 400ms, poll_every: 600ms, heartbeat_every: 1200ms, poll_interval: 2400ms}
targets: {things: {runs: default, takes: 100ms}}
timeline:
  - {at: 13s, health: {n3: {accuracy: 0.5}}}
  - {at: 19s, for: 2s, target: things, result: hang}
  - {at: 20s, switchover: n3, optional: true}
  - {after: 20s, when: leader_elected, of: n3, then: 50ms, trigger: safe_mode, on: n3, optional: true}
  - {at: 22s, health: {n3: {accuracy: 0.99}}}
  - {at: 29s, health: {n3: {accuracy: 0.5}}}
  - {at: 30s, step_down: n3}
eventually: [faults_answered]
