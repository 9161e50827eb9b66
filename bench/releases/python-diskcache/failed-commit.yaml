# Found by muster fuzz: linearizable
# no order of the operations explains n1 read "k1" -> null
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 1
schedule: [{at: 26ms, seed: 10}]
timeline:
  - {at: 259ms, for: 3s, disk: full, on: n1}
expect_failure: linearizable
