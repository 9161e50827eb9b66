# An operator resumes a recovery that nobody has paused, and triggers an action while the slow disk stores that order.
version: 2
name: local-resume-without-a-pause
description: a resume stops nothing in a single member
tags: [operator, pause]
seeds: 1..10
duration: 40s
cluster: {process: muster, nodes: 1, config: {coordinator: {type: local}}}
disk: {sync: 200ms}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 30s, pause_recovery: false}
  - {at: 30s, trigger: safe_mode}
expect:
  - {target: modes, accepted: 1}
