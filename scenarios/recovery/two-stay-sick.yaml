# Two members stay sick, whatever is done. They share the cooldown of safe mode, and get it in turn.
include: ../lease.inc.yaml
name: two-stay-sick
description: no sick member waits for ever behind another one
tags: [recovery]
duration: 200s
cluster: {config: {poll_interval: 5s, cooldowns: {safe_mode: 30s}}}
health: {n2: [{at: 30s, failed_components: 2}], n3: [{at: 30s, failed_components: 2}]}
targets: {modes: {runs: safe_mode}}
expect:
  - {target: modes, at_least: 5}
always: [members_take_turns]
