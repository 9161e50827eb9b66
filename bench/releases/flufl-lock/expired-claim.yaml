# Found by muster fuzz: one_leader
# n3 leads while n1 believes that it leads
version: 2
name: scenario-1
include: scenario.yaml
seeds: 1000001
schedule: [{at: 7.952s, seed: 1000015}]
timeline:
  - {at: 11.689s, crash: n1, for: 2s}
  - {after: 36.6s, when: file.created, of: n1, path: /shared/lock, pause: n1, for: 2s}
expect_failure: one_leader
