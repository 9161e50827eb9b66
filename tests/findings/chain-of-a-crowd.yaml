# So many anomalies of other types come that n2 forgets the one it has answered, and answers it once more. What it
# says of that belongs to a chain that `chains_followed` knew as done. Found by muster fuzz.
version: 2
name: chain-of-a-crowd
description: a chain that may have been forgotten is followed no further
seeds: 1..5
duration: 53s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    poll_every: 600ms
    recovery_policies:
      power_fault: {escalation_chain: [{action: reduce_power_load}, {action: enter_safe_mode}]}
    blast_radius: {}
timeline:
  - {at: 20s, anomaly: {type: power_fault, severity: 0.9}}
  - {at: 40s, anomaly: {type: power_fault}, every: 10ms, count: 16}
  - {at: 41s, anomaly: {type: power_fault, severity: 0.9, stands: true}}
  - {at: 41s, anomaly: {type: power_fault, severity: 1}}
eventually: [chains_followed]
