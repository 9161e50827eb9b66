# Two members are ill, and safe mode is entered for one of them at a time. The other is served when the cooldown ends, not at
# the next look at the health, which comes every 100 s.
version: 2
name: again-after-the-cooldown
description: recovery, what was blocked is looked at again as soon as the block is over
tags: [recovery, cooldown]
seeds: 1..20
duration: 190s
cluster: {nodes: 3, config: {poll_interval: 100s, cooldowns: {safe_mode: 30s}}}
network: {latency: 1ms..5ms}
health:
  n1: [{at: 50s, failed_components: 2}]
  n2: [{at: 50s, failed_components: 2}]
targets: {modes: {runs: safe_mode, takes: 500ms}}
expect:
  - {at: 99s, target: modes, accepted: 0}
  - {at: 129s, target: modes, accepted: 1}
  - {by: 135s, target: modes, accepted: 2}
eventually: [faults_answered]
