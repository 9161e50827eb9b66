# Found by muster fuzz, and not fixed. The cause may be in the core or in the property.
version: 1
name: cooldown-starts-again
description: after a crash and a switchover, the leader waits for a cooldown that is long over
seeds: 1
lenient: true
expect_failure: cooldown_ends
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
