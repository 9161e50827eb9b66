# The sole voter crashes after it sends an entry, and before it has stored it.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {VOTERS: 1}}
timeline:
  - {at: 2100ms, for: 500ms, disk: slow, on: n1, latency: 1s}
  - {at: 2600ms, for: 100ms, crash: n1}
expect_failure: replicas_agree
