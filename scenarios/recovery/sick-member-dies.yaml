# A member with failed components gets safe mode, and dies for good. Redis has its last record for longer than the cooldown
# lasts, but nobody recovers a member that says nothing any more.
include: ../lease.inc.yaml
name: sick-member-dies
description: no action begins for a member that has long been silent
tags: [recovery, crash]
duration: 150s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 50s}, vote_ttl: 120s, health_ttl: 240s}}
health: {n3: [{at: 30s, failed_components: 2}]}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 20s, switchover: n1, optional: true}
  - {at: 50s, crash: n3}
expect:
  - {target: modes, accepted: 1}
always: [cause_is_present]
