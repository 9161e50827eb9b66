# The leader cannot read the snapshot that a follower needs.
version: 2
include: system.inc.yaml
timeline:
  - {at: 3s, for: 10s, stop: follower}
  - {at: 13s, for: 5s, disk: error, on: leader, fails: reads}
expect_failure: service_runs
