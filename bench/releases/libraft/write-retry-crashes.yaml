# Found by muster fuzz: service_runs
# n3 died of signal 11 (Segmentation fault) by itself; its last line: applied 29 762003
version: 2
name: scenario-47
include: system.inc.yaml
timeline:
  - {at: 5s, for: 1s, disk: read_only, on: n3}
expect_failure: service_runs
