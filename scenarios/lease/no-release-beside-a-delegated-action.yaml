# The leader's daemon dies while a follower runs an action for it. That command may go on until the lease ends.
include: ../delegation/subject.inc.yaml
name: no-release-beside-a-delegated-action
description: R22, an action on its subject holds the lease back like one on the leader
timeline:
  - {when: target_started, then: 100ms, crash: leader, disk: cached, for: 1s}
expect:
  - {event: predecessor_released, count: 0}
  - {leaderless: {longest: 11s..21s}}
