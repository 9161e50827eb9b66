# All members crash within the cooldown of an action, and are down until it is over. Their machines run
# on, and their disks know when they learned of it, so the fault that still stands is answered at once.
version: 2
name: cooldown-over-while-all-are-down
description: R16, a cooldown that ran out while all members were down does not come back
tags: [handover, cooldown, crash, restart]
seeds: 1..20
duration: 190s
cluster: {nodes: 3, config: {poll_interval: 5s, cooldowns: {safe_mode: 60s}}}
health: {n1: [{at: 30s, failed_components: 2}]}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, for: 60s, crash: all, disk: cached}
expect:
  - {at: 109s, target: modes, accepted: 1}
  - {by: 140s, target: modes, accepted: 2}
eventually: [faults_answered]
