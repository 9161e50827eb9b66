include: subject.inc.yaml
name: runs-only-for-itself
description: With `runs_on` set to `self`, a leader repairs itself but not a follower
cluster:
  config: {recovery_actions: {safe_mode: {runs_on: self}}}
timeline:
  - {at: 60s, health: {leader: {failed_components: 3}}}
expect:
  - {by: 60s, result: skipped_disabled, action: safe_mode, at_least: 1}
  - {by: 60s, event: target_started, count: 0}
  - {event: target_started, count: 1}
