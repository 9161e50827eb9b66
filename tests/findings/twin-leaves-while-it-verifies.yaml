# A twin has run an action and waits to see whether it has helped when it finds the other process. It takes no more
# samples, so the action ends as unverified at once.
version: 2
name: twin-leaves-while-it-verifies
description: intents_end
seeds: 1..5
duration: 53s
cluster:
  nodes: 3
  config:
    lease_ttl: 4s
    orchestrator: enhanced
    advanced: {verification_delay_seconds: 3, max_verification_attempts: 1}
assumptions: {unique_ids: false}
timeline:
  - {at: 4s, for: 6s, store: answer, error: BUSY}
  - {at: 4.2s, twin: n3}
  - {at: 9.5s, trigger: circuit_restart, on: all}
eventually: [intents_end]
expect: [{result: unverified, action: circuit_restart, count: 1}]
