# The connections of the leader are reset. While its circuit breakers are open, its wall clock
# steps back, and so they stay open for an hour.
version: 2
include: ../scenario.yaml
seeds: 1
parameters:
  request: '{f = "read", key = "k1"}'
workload: {vary: false}
timeline:
  - {at: 3s, reset: all}
  - {at: 3.25s, clock: leader, which: wall, step: -1h}
lenient: true
expect_failure: recovery
