include: subject.inc.yaml
name: subject-is-unreachable
description: R23, an attempt that was never granted has failed, and is retried
cluster: {config: {recovery_actions: {safe_mode: {max_retries: 1}}}}
timeline:
  - {when: action_prepared, pause: sick, for: 12s}
expect:
  - {event: action_delegated, count: 2}
  - {event: target_started, count: 1}
  - {result: success, action: safe_mode, count: 1}
