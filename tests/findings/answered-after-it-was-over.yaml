# n2 is slow and says why it does not act when the fault is over already; half a second later there is one again, and n2
# has never seen it gone. `faults_answered` waited for a second word. Found by muster fuzz.
version: 2
name: answered-after-it-was-over
description: one word is enough for a fault that its process has not seen go
seeds: 1..10
duration: 30s
cluster:
  nodes: 3
  config: {renew_every: 1600ms, poll_every: 800ms, heartbeat_every: 1600ms, poll_interval: 1s}
timeline:
  - {at: 10s, for: 10s, slow: n2, by: 200ms}
  - {at: 14s, for: 500ms, health: {n2: {failed_components: 2}}}
  - {at: 15s, health: {n2: {accuracy: 0.5}}}
eventually: [faults_answered]
