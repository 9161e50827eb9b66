# The action runs on a follower and outlasts several renewals. Then that follower's daemon hangs, and the leader dies.
# The follower's guard stops the command before the next leader is elected.
version: 2
name: action-of-a-hung-subject
description: R23, an action on its subject ends with its leader's lease, even if the subject's daemon hangs
tags: [delegation]
seeds: 1..10
duration: 120s
cluster:
  nodes: 5
  config: {poll_interval: 2s, recovery_actions: {safe_mode: {runs_on: subject, timeout: 5m}}}
targets: {safety: {runs: safe_mode, takes: 4m}}
timeline:
  - {at: 29s, name: follower, as: sick}
  - {at: 30s, health: {sick: {failed_components: 2}}}
  - {at: 65s, pause: sick, for: 45s}
  - {at: 65s, crash: leader}
expect:
  - {by: 65s, event: target_started, count: 1}
  - {by: 65s, event: target_ended, count: 0}
always: [action_within_lease]
