include: repair.inc.yaml
name: successor-finishes-the-repair
description: the next leader inherits the policy's state, and repeats only the interrupted action
timeline:
  - {when: target_started, action: repair, for: 30s, crash: leader}
expect:
  - {event: target_started, action: isolate, subject: n2, count: 1}
  - {event: target_started, action: repair, subject: n2, count: 2}
