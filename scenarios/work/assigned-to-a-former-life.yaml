# A member is restarted at once. Until it has joined, the store has its new settings beside the record of its
# former life. That does not make it a member without settings, which would get its items without confirming.
version: 2
name: assigned-to-a-former-life
description: Work, an item that nobody ran does not end as unknown
tags: [work, crash]
include: [work.inc.yaml]
duration: 90s
timeline:
  - {at: 30s..33s, for: 100ms, crash: n3}
  - {when: crash, of: n3, work: {id: a, action: cache_purge}, on: n1, every: 50ms, count: 30}
expect:
  - {event: work_alert, count: 0}
  - {target: cache, count: 30}
