# The same with a client that waits longer for an answer than the key lives.
# What helps: a timeout well below the time to live (cut-off.yaml), or a look at one's own clock (own-clock.lua).
include: [locks.inc.yaml]
name: cut-off-patient
description: a client that waits too long for Redis leads on without a lock
seeds: 1..20
cluster: {process: token.lua, config: {request_timeout: 10s}}
timeline:
  - {when: leader_elected, then: 1500ms, for: 5s, partition: [[leader], [store]]}
expect_failure: one_leader
