include: subject.inc.yaml
name: result-is-lost
description: R23, the leader repeats its grant, and gets the result instead of a second run
timeline:
  - {when: target_started, then: 2999ms, reset: leader, connection: subscription}
expect:
  - {event: target_started, count: 1}
  - {result: success, action: safe_mode, count: 1}
