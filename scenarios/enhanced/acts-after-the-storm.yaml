# Two of three members are ill, which is a storm: nothing starts. When the operator acknowledges it the leader acts at once,
# not at its next look at the health, which comes every 100 s.
version: 2
name: acts-after-the-storm
description: recovery, what was blocked is looked at again as soon as the block is over
tags: [recovery, storm]
seeds: 1..20
duration: 190s
cluster: {nodes: 3, config: {orchestrator: enhanced, poll_interval: 100s, blast_radius: {min_healthy_share: 51%}}}
network: {latency: 1ms..5ms}
health:
  n1: [{at: 60s, failed_components: 2}]
  n2: [{at: 60s, failed_components: 2}]
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 130s, acknowledge: leader}
expect:
  - {at: 130s, target: modes, accepted: 0}
  - {by: 134s, target: modes, at_least: 1}
eventually: [faults_answered]
