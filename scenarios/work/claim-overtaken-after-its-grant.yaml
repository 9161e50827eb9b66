# n2 is paused with a grant that only its journal has. The leader removes its claim, and the caller on n3 starts the job.
# n3 restarts before it records that. When n2 resumes, the board shows neither claim.
version: 2
include: claims.inc.yaml
name: claim-overtaken-after-its-grant
description: Claims, a granted claim is not put back on the board
tags: [work, claims]
timeline:
  - {at: 10s, work: {id: report, action: muster.claim}, on: n2}
  - {when: work_granted, for: 20s, pause: n2}
  - {at: 11s, work: {id: report, action: muster.claim}, on: n3}
  - {when: target_started, for: 100ms, crash: n3}
expect:
  - {event: target_started, of: n3, count: 1}
  - {event: work_ended, of: n2, count: 1}
