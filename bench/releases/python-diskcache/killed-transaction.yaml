# Found by muster fuzz: linearizable
# no order of the operations explains n1 read "k1" -> null
version: 2
name: scenario-1
include: scenario.yaml
seeds: 1
cluster: {nodes: 1}
workload: {keys: 1, operations: {read: 2, cas: 2, write: 1}}
timeline:
  - {whenever: file.removed, path: '*.val', until: 6s, crash: n1, for: 100ms}
expect_failure: linearizable
