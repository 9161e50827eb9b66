# Wrong on purpose: without refreshes, a holder never learns that it lost the lock.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {LOCKS: Mutex, REFRESH_MS: 0}}
timeline:
  - {when: got, store: flushall}
