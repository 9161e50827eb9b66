include: repair.inc.yaml
name: failed-action-is-repeated
description: a policy sees that its action has failed
timeline:
  - {when: action_prepared, action: isolate, for: 4s, target: balancer, result: fail}
expect:
  - {event: target_started, action: isolate, subject: n2, count: 2}
  - {event: target_started, action: repair, subject: n2, count: 1}
