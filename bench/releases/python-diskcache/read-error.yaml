# Found by muster fuzz: linearizable
# no order of the operations explains n1 read "k2" -> null
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 1
timeline:
  - {at: 2s, disk: error, fails: reads, files: '*.val', on: n1, for: 3s}
expect_failure: linearizable
