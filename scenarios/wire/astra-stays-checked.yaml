# The epochs of the legacy wire are times, so each leader's is far above the last. That does not mean that Redis has lost
# its counter, and the checks go on. They notice the second leader's clock, which runs at half speed during its pause.
include: astra.inc.yaml
name: astra-stays-checked
description: a change of the leader alone does not break the dropped assumption consistent_store
assumptions: {consistent_store: false, drift: true}
timeline:
  - {at: 5s, for: 40s, crash: leader}
  - {at: 60s, for: 40s, pause: leader, as: second}
  - {at: 61s, clock: second, drift: -50%}
expect_failure: one_valid_lease
