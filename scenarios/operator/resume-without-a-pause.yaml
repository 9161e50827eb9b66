# An operator resumes a recovery that nobody has paused, and triggers an action while the slow disks store that order.
include: ../lease.inc.yaml
name: resume-without-a-pause
description: a resume stops nothing
tags: [operator, pause]
seeds: 1..10
duration: 40s
disk: {sync: 200ms}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 30s, pause_recovery: false}
  - {at: 30s, trigger: safe_mode}
expect:
  - {target: modes, accepted: 1}
