# Only the leader can pause the cluster: everybody else refuses, and nothing is paused.
include: ../lease.inc.yaml
name: pause-refused
description: R16, a pause is taken by the leader or not at all
tags: [operator, pause]
duration: 60s
timeline:
  - {at: 30s, pause_recovery: true, on: followers}
  - {at: 35s, trigger: safe_mode}
expect:
  - {event: pause_refused, count: 2}
  - {event: pause_asked, count: 0}
  - {result: success, action: safe_mode, count: 1}
eventually: [intents_end, leadership_stable]
