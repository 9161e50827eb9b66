# Redis restarts without persistence, and the key is gone. Its owner finds out at its next renewal, unless another is
# faster. What helps: appendfsync always, no Redis for the length of a lock after a crash, or several (redlock.lua).
include: [locks.inc.yaml]
name: restart
description: a Redis that restarts empty has forgotten who has the lock
seeds: 1..50
cluster: {process: token.lua}
store: {masters: 5, persistence: none}
timeline:
  - {at: 20s, store: crash, master: 1, for: 200ms}
expect_failure: {one_leader: sometimes}
