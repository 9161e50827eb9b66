# A limitation: n2 is paused just before it would tell its caller, who times out. The leader cannot know that the job has
# not started, so the caller on n3 does not start it either. Found by muster fuzz.
version: 2
include: claims.inc.yaml
name: claim-paused-at-its-run
description: Claims, a member that falls silent with its grant uses up the period
tags: [work, claims]
timeline:
  - {at: 10s, work: {id: report, action: muster.claim, wait: 5s}, on: n2}
  - {when: work_started, for: 15s, pause: n2}
  - {at: 11s, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {event: target_started, count: 0}
  - {event: work_alert, of: n3, count: 1}
