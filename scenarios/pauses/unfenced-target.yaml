# What the last scenario would be with a target that compares no epochs: the old leader's effect is
# carried out after its successor's. No lease can prevent that, which is why targets have to fence.
include: ../lease.inc.yaml
name: unfenced-target
description: R14, the limit that fencing is there for
tags: [pause, partition, fencing, limit]
duration: 150s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 10s}}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, heals: n2, takes: 200ms, fences: false}}
timeline:
  - {when: executor_started, for: 60s, partition: [[leader], [modes]]}
  - {when: executor_started, then: 1ms, for: 25s, pause: leader}
expect_failure: no_stale_effect
