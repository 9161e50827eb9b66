# n1 restarts at a new address. The leader posts its snapshot on an idle connection to the old one.
version: 2
include: ../scenario.yaml
seeds: 2
parameters:
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false}
timeline:
  - {at: 1ms, crash: n1, for: 3s}
  - {at: 5s, crash: n1, address: new, for: 3s}
lenient: true
expect_failure: recovery
