include: subject.inc.yaml
name: subject-hangs
description: R23, a command lasts as long as its grant, even if the subject's daemon hangs
targets: {machine: {takes: 49s}}
timeline:
  - {at: 55s, pause: sick, for: 30s}
expect:
  - {by: 55s, event: target_started, of: sick, count: 1}
  - {by: 55s, event: target_ended, count: 0}
  - {by: 70s, event: target_ended, count: 1}
  - {result: success, action: safe_mode, count: 0}
