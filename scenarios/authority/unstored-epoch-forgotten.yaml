# A known limitation: see docs/musterd/guarantees.md. Redis loses everything twice. n2 reads the epoch that n1 got in
# between, but restarts before its disk takes it. It then knows just what n1 knew, and gets the same epoch.
include: restart-on-empty-store.inc.yaml
name: unstored-epoch-forgotten
description: an epoch that both Redis and a restarted member have lost is granted again (a limit)
timeline:
  - {at: 10s, disk: read_only, of: n2}
  - {at: 10s, pause: n2, for: 15s}
  - {at: 10s, store: flushall}
  - {at: 40s, pause: n1}
  - {at: 40s, store: flushall}
  - {at: 40s, for: 600ms, crash: n2}
expect_failure: one_leader_per_epoch
