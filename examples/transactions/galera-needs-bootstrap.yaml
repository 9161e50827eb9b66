# Once Galera has lost its primary component, it waits for an operator to bootstrap it again.
version: 2
include: galera-cluster.yaml
parameters: {SYNC_WAIT: 1}
seeds: 1
timeline:
  - {at: 9s, crash: db2, for: 3s}
  - {at: 9.7s, stop: db1, for: 144ms}
recovery: true
expect_failure: recovery
