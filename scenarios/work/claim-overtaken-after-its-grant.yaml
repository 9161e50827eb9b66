# n2 has the period, and its journal has the grant. The leader cannot know that the job has not started, so the rival
# must not start it.
version: 2
include: claims.inc.yaml
name: claim-overtaken-after-its-grant
description: Claims, the period of a member that stalls with its grant goes to no rival
tags: [work, claims]
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: n2}
  - {when: work_granted, for: 20s, pause: n2}
  - {at: 11s, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {event: target_started, of: n3, count: 0}
  - {event: work_alert, of: n3, count: 1}
  - {event: work_ended, of: n2, count: 1}
