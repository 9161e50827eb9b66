include: repair.inc.yaml
name: subject-relapses
description: a member that fails again after its repair is repaired again
timeline:
  - {when: target_ended, action: repair, then: 30s, health: {subject: {system: FAILED}}}
expect:
  - {event: target_started, action: isolate, subject: n2, count: 2}
  - {event: target_started, action: repair, subject: n2, count: 2}
