include: repair.inc.yaml
name: outage-cancels-a-grant
description: a policy learns that a granted action never started, and requests it again
timeline:
  - {when: action_prepared, action: isolate, for: 20s, store: crash}
expect:
  - {event: target_started, action: isolate, subject: n2, count: 1}
  - {event: target_started, action: repair, subject: n2, count: 1}
