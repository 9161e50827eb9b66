# A node returns with another address while its peers are connecting to the old one.
version: 2
include: system.inc.yaml
timeline:
  - {at: 100ms, for: 8s, crash: n1, address: new}
expect_failure: replicas_progress
