# Found by muster fuzz: clients_progress
# none of the last 2 operations succeeded after the last fault
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 1
timeline:
  - {when: file.synced, after: 1s, disk: error, fails: syncs, on: n1, for: 50ms}
expect_failure: clients_progress
