version: 2
description: Each step of a repair loses its leader, and still only one member is drained at a time.
seeds: 1..5
include: ../../../../examples/policy/drain.yaml
duration: 6m
timeline:
  - {when: target_started, action: drain, crash: leader, for: 10s}
  - {when: target_started, action: restart, crash: all, for: 10s}
  - {when: action_prepared, action: undrain, subject: n2, then: 4ms, pause: leader, for: 30s}
always: [never_two_drained, policy_state_kept]
