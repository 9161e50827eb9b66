# A circuit that has been open for 400 s is reported as such.
version: 2
name: health-source
description: DESIGN 7, the health source of the world and of a machine say the same
seeds: 1..5
duration: 410s
cluster: {process: conformance, nodes: 1}
health: {n1: [{at: 0s, circuit_breaker: OPEN, failed_components: 2, failures_1h: 7}]}
timeline:
  - {at: 400s, command: health, to: n1}
expect:
  - {event: step_failed, count: 0}
  - {event: suite_done, count: 1}
