# A cooldown is over when all members crash. It does not begin again with them: the next fault is answered at once.
version: 2
name: cooldown-over-before-the-restart
description: R16, a cooldown that is over stays over
tags: [handover, cooldown, crash, restart]
seeds: 1..20
duration: 190s
cluster: {nodes: 3, config: {poll_interval: 5s, cooldowns: {safe_mode: 60s}}}
network: {latency: 1ms..5ms}
health: {n1: [{at: 30s, failed_components: 2}, {at: 40s, failed_components: 0}, {at: 135s, failed_components: 2}]}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 105s, for: 3s, crash: all}
expect:
  - {at: 100s, target: modes, accepted: 1}
  - {by: 145s, target: modes, accepted: 2}
eventually: [faults_answered]
