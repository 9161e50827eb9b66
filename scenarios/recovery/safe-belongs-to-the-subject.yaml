# A follower's accuracy is too low, which changes no vote. Its safe_mode action makes only its own mode SAFE, and only
# until the accuracy is back.
version: 2
name: safe-belongs-to-the-subject
description: safe_mode sets the mode of the member that it is for, until that is healthy
tags: [recovery, cluster]
seeds: 1..5
duration: 150s
cluster:
  nodes: 3
  config:
    orchestrator: enhanced
    poll_interval: 5s
    forward_anomalies: true
    recovery_actions: {safe_mode: {runs_on: subject}}
timeline:
  - {at: 30s, name: follower, as: sick}
  - {at: 40s, health: {sick: {accuracy: 0.5}}}
  - {at: 100s, health: {sick: {accuracy: 0.99}}}
expect:
  - {during: [35s, 150s], mode: PRIMARY, of: leader}
  - {during: [70s, 100s], mode: SAFE, of: sick}
  - {during: [115s, 150s], mode: PRIMARY, of: all}
