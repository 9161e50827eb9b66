include: subject.inc.yaml
name: grant-comes-late
description: R23, a grant that waits at a paused subject expires there
network: {latency: 20ms}
timeline:
  - {when: action_delegated, then: 60ms, pause: sick, for: 20s}
expect:
  - {event: target_started, count: 0}
  - {result: unknown, action: safe_mode, count: 1}
