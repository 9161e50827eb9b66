include: subject.inc.yaml
name: two-processes-are-asked
description: R23, of two processes with the subject's name, only one gets the grant
assumptions: {unique_ids: false}
duration: 110s
cluster: {config: {heartbeat_every: 1s, cooldowns: {safe_mode: 1s}, poll_interval: 1s}}
timeline:
  - {at: 35s, pause: sick, for: 20s}
  - {at: 36s, twin: sick}
  - {after: 50s, when: action_delegated, resume: sick}
always: [delegation_once, delegation_truthful]
