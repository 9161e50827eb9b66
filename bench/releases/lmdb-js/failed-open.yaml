# Found by muster fuzz: service_runs
# n1 died of signal 11 (Segmentation fault) by itself
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 1
workload: {operations: {read: 0}}
timeline:
  - {at: 1s, disk: error, fails: reads, on: n1, for: 1s}
  - {at: 1s, crash: n1, disk: cached, for: 100ms}
expect_failure: service_runs
