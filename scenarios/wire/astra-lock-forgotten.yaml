# A limit of the origin's wire, and there to document it: see docs/musterd/guarantees.md. The leader stands
# still, and the store loses the lock: another takes it at once, while the first one's time still runs.
include: astra.inc.yaml
name: astra-lock-forgotten
description: a store that forgets the lock makes a second leader at once (a limit)
timeline:
  - {at: 30s, pause: leader, as: old, for: 20s}
  - {at: 31s, store: evict, key: resilience:leader}
expect:
  - {by: 30s, event: pause, of: old}
expect_failure: one_valid_lease
