# The followers reject a pipelined append because of a brief disk error. The leader then sends them
# only heartbeats.
version: 2
include: ../scenario.yaml
seeds: 1..2
parameters:
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false, concurrency: 20, every: 1ms..30ms, from: 3s, until: 3500ms}
timeline:
  - {at: 3200ms, disk: error, on: followers, for: 100ms}
lenient: true
expect_failure: recovery
