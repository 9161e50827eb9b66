# The leader dies as soon as it has given an item to somebody. What it has assigned stands on the
# board, and runs without it; what it has not waits for the next leader.
version: 2
name: leader-crashes-before-the-run
description: Work, an assignment outlives the leader that made it
tags: [work, crash]
include: [work.inc.yaml]
timeline:
  - {at: 30s, work: {id: a, action: cache_purge}, on: [followers], every: 50ms, count: 5}
  - {after: 30s, when: work_assigned, crash: leader, as: old}
  - {at: 90s, restart: old}
expect:
  - {event: work_ended, at_least: 20}
  - {event: leader_elected, at_least: 2}
