include: subject.inc.yaml
name: subject-restarts
description: R23, a new incarnation neither repeats a grant nor knows its result
cluster: {config: {heartbeat_every: 1s, recovery_actions: {safe_mode: {max_retries: 1}}}}
timeline:
  - {at: 26s, disk: dump, on: sick}
  - {when: target_started, then: 1s, crash: sick, for: 100ms}
  - {when: target_started, then: 1s, disk: restore, on: sick, optional: true}
assumptions: {durable_voters: false}
expect:
  - {event: target_started, count: 1}
  - {result: unknown, action: safe_mode, count: 1}
