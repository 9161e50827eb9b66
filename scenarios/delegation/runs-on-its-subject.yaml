include: subject.inc.yaml
name: runs-on-its-subject
description: R23, a command runs on its subject, and outlasts several leases
targets: {machine: {takes: 40s}}
expect:
  - {event: target_started, of: sick, count: 1}
  - {event: target_started, count: 1}
  - {result: success, action: safe_mode, count: 1}
always: [delegation_once, delegation_in_time, delegation_fenced, delegation_truthful]
