# Common part: three nodes that all report the same lasting fault, so that whoever leads enters safe
# mode every half a minute, unless something forbids it. Never run by itself.
version: 2
seeds: 1..20
duration: 4m
cluster:
  process: muster
  nodes: 3
  config:
    orchestrator: enhanced
    poll_interval: 5s
    cooldowns: {safe_mode: 30s}
    advanced: {verify_recovery_success: false}
health:
  n1: [{at: 30s, failed_components: 2}]
  n2: [{at: 30s, failed_components: 2}]
  n3: [{at: 30s, failed_components: 2}]
targets: {modes: {runs: safe_mode}}
eventually: [leader_returns]
