include: subject.inc.yaml
name: switchover-awaits-the-command
description: R23, a leader that hands over goes on extending its grant
targets: {machine: {takes: 30s}}
timeline:
  - {when: target_started, then: 1s, switchover: sick}
expect:
  - {result: success, action: safe_mode, count: 1}
  - {at: 90s, leader: sick}
