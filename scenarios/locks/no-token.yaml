# This holder looks at its clock when it wakes up, and stops in time. Then it deletes the key, which is another's by now,
# and a third member gets the lock while the second works. What helps: delete only your own token (own-clock.lua).
include: [locks.inc.yaml]
name: no-token
description: who deletes a lock without a token may delete another's
seeds: 1..20
cluster: {process: own-clock-no-token.lua}
timeline:
  - {when: leader_elected, then: 1500ms, for: 5s, pause: leader}
expect_failure: one_leader
