# n2 dies with its claim on the board, and the others restart after its heartbeat has expired. The leader has never seen
# n2, and must still remove the claim. Found by muster fuzz.
version: 2
include: claims.inc.yaml
name: claim-of-a-member-never-seen
description: Claims, the claim of a dead member does not block its period
tags: [work, claims]
timeline:
  - {at: 1s, work: {id: report, action: muster.claim}, on: n2}
  - {at: 3500ms, crash: n2}
  - {at: 3500ms, for: 10s, crash: [n1, n3]}
  - {at: 20s, work: {id: report, action: muster.claim}, on: n3}
expect:
  - {event: target_started, of: n3, count: 1}
