# Three processes in a row commit without finishing the sync, and then the power fails.
version: 2
include: scenario.yaml
seeds: 5
workload: {operations: {read: 0}}
timeline:
  - {at: 2s, for: 3s, stall: n1, call: sync}
  - {at: 2.5s, crash: n1, disk: cached, for: 100ms}
  - {at: 3.3s, crash: n1, disk: cached, for: 100ms}
  - {at: 4.1s, crash: n1, disk: torn, for: 1s}
expect_failure: service_runs
