# A node dies in a run and is back within a second. It is another incarnation, which knows nothing of
# the run, and does not take it for its own; the leader sees that and need not wait for a vote to
# run out.
version: 2
name: assignee-restarts
description: Work, a run belongs to an incarnation, not to a name
tags: [work, crash]
include: [work.inc.yaml]
targets: {cache: {takes: 2s}}
timeline:
  - {at: 30s, work: {id: a, action: cache_purge, idempotent: true}, on: n1, every: 100ms, count: 10}
  - {at: 31s, work: {id: c, action: cache_purge}, on: n2, every: 100ms, count: 20}
  - {after: 31s, when: work_started, of: n3, then: 300ms, for: 1s, crash: n3}
expect:
  - {by: 50s, event: work_ended, of: n1, count: 10}
  - {by: 50s, event: work_ended, of: n2, count: 20}
