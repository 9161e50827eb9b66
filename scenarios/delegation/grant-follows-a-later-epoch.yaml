# The subject's clock is far too slow, so the deadline does not stop a grant that a partition has held back.
version: 2
name: grant-follows-a-later-epoch
description: R23, a subject refuses a former leader's grant after it has run a command for the next one
tags: [recovery, delegation]
seeds: 1..20
duration: 100s
assumptions: {drift: false, fencing_targets: false}
network: {latency: 20ms}
cluster:
  nodes: 4
  voters: 3
  config:
    lease_ttl: 15s
    heartbeat_every: 1s
    poll_interval: 1s
    cooldowns: {safe_mode: 1s}
    recovery_actions: {safe_mode: {runs_on: subject}}
targets:
  machine: {runs: safe_mode, fences: false}
timeline:
  - {at: 30s, health: {n4: {failed_components: 3}}}
  - {when: action_delegated, then: 30ms, partition: [[leader], [store]], one_way: true, for: 17s}
  - {when: action_delegated, then: 50ms, clock: n4, drift: -500000ppm}
expect:
  - {result: unknown, action: safe_mode}
  - {result: success, action: safe_mode}
always: [delegation_fenced]
