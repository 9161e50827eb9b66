# n2's circuit breaker opens for ten seconds, again and again, always shorter than the threshold.
# Nothing is restarted for it.
version: 2
name: flapping-circuit
description: only a circuit that is open for longer than the threshold is restarted
tags: [health, flapping]
seeds: 1..20
duration: 150s
cluster:
  process: muster
  nodes: 3
  config: {poll_interval: 5s, thresholds: {circuit_open_duration: 30s}}
health:
  n2:
    - {at: 20s, circuit_breaker: OPEN}
    - {at: 30s, circuit_breaker: CLOSED}
    - {at: 40s, circuit_breaker: OPEN}
    - {at: 50s, circuit_breaker: HALF_OPEN}
    - {at: 55s, circuit_breaker: OPEN}
    - {at: 70s, circuit_breaker: CLOSED}
targets: {breaker: {runs: circuit_restart}}
expect:
  - {target: breaker, accepted: 0}
  - {at: 140s, mode: PRIMARY}
eventually: [leadership_stable]
