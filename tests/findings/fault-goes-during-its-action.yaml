# n3 says why it does not act on a fault. It becomes the leader, and the fault goes while a manual action hangs. When
# the fault comes back, others lead, and n3 has to say so again. Found by muster fuzz.
version: 2
name: fault-goes-during-its-action
description: every fault that is not acted on has its reason recorded
seeds: 1..40
duration: 40s
lenient: true
cluster: {nodes: 3, config: {heartbeat_every: 1200ms, poll_interval: 2400ms}}
targets: {things: {runs: default}}
timeline:
  - {at: 10s, health: {n3: {accuracy: 0.5}}}
  - {at: 11s, reset: followers, silent: true, connection: subscription}
  - {at: 20s, target: things, result: hang}
  - {at: 20s, switchover: n3}
  - {at: 20s, health: {n3: {accuracy: 0.99}}}
  - {at: 21.1s, trigger: safe_mode}
  - {at: 30s, health: {n3: {accuracy: 0.5}}}
  - {at: 30s, step_down: n3}
eventually: [faults_answered]
