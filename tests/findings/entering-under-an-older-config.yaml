# n2 has an older config and is in LAUNCH, which the others do not know, as it enters safe mode and dies. Its successor
# cannot read the orders it has left: a dry run, until an operator ends that. `phase_restrictions_kept` still waits for
# a phase to be named.
version: 2
name: entering-under-an-older-config
description: what cannot be read is a dry run until an operator ends it
seeds: 1..3
duration: 90s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    poll_interval: 1s
    orchestrator: enhanced
    initial_phase: NOMINAL_OPS
    phases: {NOMINAL_OPS: {}, SAFE_MODE: {}}
    recovery_policies: {power_fault: {severity_threshold: 0.6, escalation_chain: [{action: enter_safe_mode}]}}
    cooldowns: {safe_mode: 2, enter_safe_mode: 1}
    advanced: {verify_recovery_success: false, max_safe_mode_entries_per_day: 64, max_actions_per_hour: 64}
    recovery_actions: {safe_mode: {phase_restrictions: {SAFE_MODE: false}}}
  configs:
    older: {phases: null}
health: {n1: [{at: 4s, failed_components: 2}]}
targets:
  safety: {runs: enter_safe_mode, takes: 3s}
timeline:
  - {at: 20s, stop: n2}
  - {at: 21s, restart: n2, config: older}
  - {at: 40s, switchover: n2}
  - {at: 42s, phase: SAFE_MODE, on: n2}
  - {at: 43s, phase: LAUNCH, on: n2, optional: true}
  - {at: 45s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}, on: n2}
  - {at: 46s, crash: n2, for: 20s}
  - {at: 70s, dry_run: false}
