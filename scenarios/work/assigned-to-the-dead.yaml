# A member dies, and seems live for some heartbeats more. It confirms none of the items that it is given
# meanwhile, so they are not granted, and go to the others. The submitter restarts while they wait.
version: 2
name: assigned-to-the-dead
description: Work, an item that nobody ran does not end as unknown
tags: [work, crash]
include: [work.inc.yaml]
duration: 120s
timeline:
  - {at: 30s, crash: n3}
  - {at: 30.1s, work: {id: a, action: cache_purge}, on: n1, every: 50ms, count: 30}
  - {at: 32.5s, for: 200ms, crash: n1}
expect:
  - {event: work_alert, count: 0}
  - {target: cache, count: 30}
