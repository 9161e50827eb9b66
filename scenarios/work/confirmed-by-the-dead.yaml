# Items are confirmed while their submitter is down, and then an assignee dies. The restarted submitter has never
# seen that member alive, so it waits until the items are assigned anew.
version: 2
name: confirmed-by-the-dead
description: Work, an item that nobody ran does not end as unknown
tags: [work, crash]
include: [work.inc.yaml]
seeds: 1..10
duration: 110s
timeline:
  - {at: 22s, switchover: n5, optional: true}
  - {at: 30s, for: 1500ms, pause: n3}
  - {at: 30s, work: {id: a, action: cache_purge}, on: n1, every: 10ms, count: 20}
  - {at: 31.4s, for: 2s, crash: n1}
  - {at: 33s, crash: n3}
expect:
  - {event: work_alert, count: 0}
  - {target: cache, count: 20}
