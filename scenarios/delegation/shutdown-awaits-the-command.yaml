include: subject.inc.yaml
name: shutdown-awaits-the-command
description: R23, the shutdowns of leader and subject wait for a command that outlasts a lease
targets: {machine: {takes: 30s}}
timeline:
  - {when: target_started, then: 1s, stop: sick}
  - {when: target_started, then: 2s, stop: leader}
expect:
  - {result: success, action: safe_mode, count: 1}
