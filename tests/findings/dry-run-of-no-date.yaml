# Everybody is told of a dry run, n1 while it stood still: it leads no more, so no epoch dates that word, and it
# counts for good. `dry_run_ends` dropped that, as another former leader was told the opposite. Found by muster fuzz.
version: 2
name: dry-run-of-no-date
description: a word that no epoch dates is not outdated by one that was said to nobody who leads
seeds: 1..10
duration: 50s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    poll_every: 600ms
    heartbeat_every: 1s
    recovery_policies:
      power_fault: {severity_threshold: 0.6, escalation_chain: [{action: reduce_power_load}]}
    cooldowns: {reduce_power_load: 2}
timeline:
  - {whenever: lease_extended, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 10s, for: 6.9s, pause: leader}
  - {at: 10s, dry_run: true}
  - {at: 20s, dry_run: false, on: leader}
  - {at: 23s, for: 10s, pause: n2}
  - {at: 23s, dry_run: false, on: n2}
  - {at: 40s, crash: leader}
