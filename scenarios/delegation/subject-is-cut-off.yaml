include: subject.inc.yaml
name: subject-is-cut-off
description: R23, a command that cannot be cancelled ends with the lease, which is not released
cluster: {config: {cooldowns: {safe_mode: 10m}}}
targets: {machine: {takes: 40s}}
timeline:
  - {when: target_started, partition: [[sick], [store]], for: 30s}
  - {when: target_started, then: 1s, step_down: leader}
expect:
  - {event: target_ended, of: sick, count: 1}
  - {result: unknown, action: safe_mode, count: 1}
always: [delegation_within_lease]
