# n2 is back before it counts as gone, but no longer reads its journal.
version: 2
include: claims.inc.yaml
name: claim-of-a-member-without-work
description: "Claims, one whose member restarts with `work_items: 0` does not block its period"
tags: [work, claims]
cluster: {configs: {idle: {work_items: 0}}}
timeline:
  - {at: 1s, work: {id: report, action: muster.claim}, on: n2}
  - {at: 3500ms, crash: n2}
  - {at: 3600ms, restart: n2, config: idle}
  - {at: 20s, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {event: target_started, of: n3, count: 1}
