# The leader is so slow that each input is a stall, after which it renews and asks for a twin.
# Found by muster fuzz.
version: 2
name: slow-leader-stalls-with-each-input
description: the commands that follow a stall are no retries without a pace
seeds: 80000002773
duration: 24000s
cluster:
  nodes: 3
  config:
    lease_ttl: 10m
    poll_interval: 2m
    recovery_policies:
      power_fault: {severity_threshold: 0.6, escalation_chain: [{action: reduce_power_load}]}
    recovery_actions: {reduce_power_load: {max_retries: 1}}
    advanced:
      max_actions_per_hour: 4
      max_safe_mode_entries_per_day: 1
      verify_recovery_success: false
network: {latency: 109152us..873217us}
clocks:
  n1: {drift: -339ppm, offset: 6s}
  n2: {drift: 489ppm, offset: 100s}
  n3: {drift: 340ppm, offset: 12394s}
disk: {sync: 1710us..5132us, file_kib: 1024}
health: {n2: [{at: 30m, failed_components: 2}]}
targets: {power: {runs: reduce_power_load, result: fail, takes: 3s}}
timeline:
  # at 604.162 s
  - {after: 2s, when: campaign, then: 1us, for: 1000.535s, pause: n1}
  # at 988.512 s
  - after: 2s
    when: leader_elected
    then: 369.426312479s
    for: 1764.381s
    pause: n2
  # at 988.512 s
  - after: 2s
    when: leader_elected
    then: 369.426312479s
    for: 1869.03s
    pause: n3
  - {at: 21060s, anomaly: {type: power_fault, severity: 0.9}, on: all}
  - {at: 21359.644764s, for: 2358.416s, slow: any, by: 897ms}  # hits n1
  - {at: 21969.979798s, anomaly: {type: power_fault, severity: 0.75, confidence: 1}, on: n1}
