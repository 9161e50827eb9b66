include: subject.inc.yaml
name: subject-refuses
description: R23, a member runs only what its own config allows
cluster:
  configs: {other: {recovery_actions: {safe_mode: {runs_on: leader}, reindex: {runs_on: subject}}}}
  config: {heartbeat_every: 1s, recovery_actions: {reindex: {}}}
timeline:
  - {at: 26s, stop: sick}
  - {at: 27s, restart: sick, config: other}
expect:
  - {event: target_started, count: 0}
  - {result: failed, action: safe_mode, count: 1}
