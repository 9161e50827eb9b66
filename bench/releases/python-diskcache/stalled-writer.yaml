# Found by muster fuzz: linearizable
# no order of the operations explains n1 read "k1" -> null
version: 2
name: scenario-1
include: scenario.yaml
seeds: 1
workload: {keys: 1, operations: {read: 3, cas: 3, write: 1}, every: 20ms..100ms, until: 4s}
timeline:
  - {at: 100ms, stall: all, call: remove, point: after, file: '*.val', by: 300ms, for: 4s}
expect_failure: linearizable
