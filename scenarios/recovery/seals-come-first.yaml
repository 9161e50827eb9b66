# An effect has left the leader, and the way to the target is cut for a minute: it arrives long
# after the leader has stepped down. Its successor has not acted at all, and yet the target refuses
# it: the successor's first deed was to tell the target of its epoch.
include: ../lease.inc.yaml
name: seals-come-first
description: R14, a new leader seals its targets before anything else
tags: [recovery, fencing, partition]
duration: 150s
targets: {modes: {runs: safe_mode, takes: 200ms}}
timeline:
  - {at: 30s, trigger: safe_mode}
  - {when: executor_started, for: 60s, partition: [[leader], [modes]]}
  - {when: executor_started, then: 1ms, for: 25s, pause: leader}
expect:
  - {event: target_sealed, count: 2}
  - {event: sealed, count: 2}
  - {event: unsealed, count: 0}
  - {by: 80s, after: 35s, event: target_sealed, count: 1}
  - {event: target_refused, count: 1}
  - {target: modes, accepted: 0}
always: [no_stale_effect, effect_epoch]
eventually: [leader_returns, intents_end]
