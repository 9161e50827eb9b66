include: subject.inc.yaml
name: pause-withdraws-the-request
description: R23, an attempt that waits for its subject does not start during a pause
timeline:
  - {when: action_prepared, pause: sick, for: 6s}
  - {when: action_delegated, then: 1s, pause_recovery: true}
expect:
  - {event: target_started, count: 0}
  - {result: cancelled, action: safe_mode, count: 1}
