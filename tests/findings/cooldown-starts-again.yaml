# n1 dies with a ledger version that nobody else has. It spread after n3 had taken over, and nobody replaced it, so n2
# took its intent for running 25 minutes later. Found by muster fuzz.
version: 2
name: cooldown-starts-again
description: a leader replaces a later version of the ledger that it inherited
seeds: 1
lenient: true
duration: 5200s
cluster:
  nodes: 3
  config:
    recovery_policies: {power_fault: {escalation_chain: [{action: reduce_power_load}]}}
    advanced: {max_safe_mode_entries_per_day: 1}
clocks: {n3: {drift: -161ppm}}
disk: {file_kib: 1024}
health: {n2: [{at: 10m, failed_components: 2}]}
timeline:
  - {at: 3646.524s, anomaly: {type: power_fault, severity: 1}}
  - {at: 3646.525s, for: 5s, crash: leader, disk: cached}  # hits n1
  - {at: 5190s, anomaly: {type: power_fault, severity: 1}, on: n2}
  - {at: 5190s, switchover: n2}
