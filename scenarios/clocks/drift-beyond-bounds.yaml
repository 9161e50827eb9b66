# The leader's clock runs at half the true rate, far outside of what the config promises, and then
# it is cut off. It believes in its lease for longer than the others wait. This is the limit of
# every lease: a clock that lies about time itself cannot be outwitted by a margin.
include: ../lease.inc.yaml
name: drift-beyond-bounds
description: R6, the limit that max_clock_drift_ppm is there for
tags: [clock, drift, limit]
duration: 90s
timeline:
  - {at: 30s, clock: leader, drift: -500000ppm}
  - {at: 36s, partition: [[leader], [followers, store]]}
expect_failure: one_valid_lease
