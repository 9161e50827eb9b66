# Two of three members are unknown, which is a storm. The first step of a chain waits for its end and starts
# at once when an operator acknowledges it; the second step follows.
version: 2
name: chain-held-up-by-a-storm
description: recovery, a step of a chain that a storm has stopped starts as soon as that is over
tags: [recovery, storm]
seeds: 1..20
duration: 120s
cluster:
  nodes: 3
  config:
    recovery_policies:
      power_fault:
        severity_threshold: 0.6
        escalation_chain: [{action: reduce_power_load}, {action: enter_safe_mode}]
    blast_radius: {}
network: {latency: 1ms..5ms}
health:
  n2: [{at: 12s, system: UNKNOWN}]
  n3: [{at: 12s, system: UNKNOWN}]
targets: {power: {runs: reduce_power_load}, safety: {runs: enter_safe_mode}}
timeline:
  - {at: 40s, anomaly: {type: power_fault, severity: 0.7}}
  - {at: 71s, acknowledge: leader}
expect:
  - {at: 71s, target: power, accepted: 0}
  - {by: 71300ms, target: power, accepted: 1}
  - {by: 80s, target: safety, accepted: 1}
eventually: [chains_followed]
