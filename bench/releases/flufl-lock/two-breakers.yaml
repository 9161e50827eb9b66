# Found by muster fuzz: one_leader
# n3 leads while n2 believes that it leads
version: 2
name: scenario-1
include: scenario.yaml
seeds: 9000386
timeline:
  - {at: 8s, for: 2s, every: 2.001s, count: 16, stall: [n1, n2, n3], call: read, point: after, by: 146ms}
  - {at: 10.1s, crash: n3, for: 100ms}
schedule:
  - {at: 7.952s, seed: 9000385}
expect_failure: one_leader
