# Found by muster fuzz: service_runs
# n1 died of signal 11 (Segmentation fault) by itself
version: 2
name: scenario-1
include: scenario.yaml
seeds: 1
timeline:
  - {when: node_ready, crash: n1, disk: torn, for: 100ms}
expect_failure: service_runs
