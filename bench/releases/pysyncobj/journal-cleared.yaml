# The processes die after they store a dump, and before they shorten their journals.
version: 2
include: scenario-restarts.yaml
timeline:
  - {at: 1s, for: 7s, stall: all, call: rename, point: after, file: 'dump*'}
  - {at: 7s, for: 100ms, crash: all, disk: cached}
expect_failure: replicas_agree
