# The reply to the request that locks an entry is lost.
version: 2
include: scenario-deliveries.yaml
timeline:
  - {after: 3500ms, when: file.synced, of: zookeeper, nth: 2, reset: n1}
expect_failure: jobs_complete
