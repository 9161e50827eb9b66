# Recovery is paused when members fall ill. When the operator resumes it the leader acts at once, not at its next look at the
# health, which comes every 100 s.
version: 2
name: acts-after-the-resume
description: recovery, what was blocked is looked at again as soon as the block is over
tags: [operator, recovery]
seeds: 1..20
duration: 190s
cluster: {nodes: 3, config: {poll_interval: 100s}}
network: {latency: 1ms..5ms}
health: {n1: [{at: 60s, failed_components: 2}]}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, pause_recovery: true}
  - {at: 130s, pause_recovery: false}
expect:
  - {at: 130s, target: modes, accepted: 0}
  - {by: 134s, target: modes, accepted: 1}
eventually: [faults_answered]
