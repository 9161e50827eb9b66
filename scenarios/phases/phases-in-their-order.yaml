version: 2
name: phases-in-their-order
description: a phase follows only upon those that lead to it
seeds: 1..5
include: phases.inc.yaml
timeline:
  - {at: 30s, phase: PAYLOAD_OPS}          # from LAUNCH
  - {at: 40s, phase: DEPLOYMENT}
  - {at: 50s, phase: NOMINAL_OPS}
  - {at: 60s, phase: PAYLOAD_OPS}
  - {at: 70s, phase: SAFE_MODE}
  - {at: 80s, phase: PAYLOAD_OPS}
expect:
  - {event: phase_refused, count: 6}       # two, at each of three members
  - {event: phase, count: 12}
  - {at: 2m, state: {phase: SAFE_MODE}}
