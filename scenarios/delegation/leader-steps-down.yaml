include: subject.inc.yaml
name: leader-steps-down
description: R23, the subject cancels its command, and the former leader learns that
targets: {machine: {takes: 40s}}
timeline:
  - {when: target_started, then: 1s, step_down: leader}
expect:
  - {result: cancelled, action: safe_mode, count: 1}
