# n2's fault waits for a cooldown, and n2 has said so. Then an operator asks for the same action, and is told that
# n2 does not lead; a moment later it does. `faults_answered` took that for the fault's reason. Found by muster fuzz.
version: 2
name: order-refused-before-leading
description: what is refused to an operator is not the fault's reason
seeds: 1..20
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 2.7s, poll_every: 400ms, heartbeat_every: 800ms, poll_interval: 400ms}
timeline:
  - {at: 4.7s, for: 5s, pause: leader}
  - {at: 5s, health: {n2: {failed_components: 2}}}
  - {at: 8.5s, for: 2s, store: answer, error: READONLY}
  - {at: 10.9s, trigger: safe_mode, on: followers}
eventually: [faults_answered]
