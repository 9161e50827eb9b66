# SPDX-License-Identifier: Apache-2.0
# n2 is told of a dry run before anybody leads, which no epoch dates, and leads. It hands the dry
# run on to the next leader, and that one to the third, which is told that it is over. When the
# second leads again, it must not fall back on a word that it was never told itself.
version: 2
name: dry-run-handed-on-ends
description: R16, a dry run that one leader took over from another ends for it, too, when a later one is told so
seeds: 1..50
duration: 60s
cluster:
  nodes: 3
  config:
    {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 600ms, heartbeat_every: 2s,
     recovery_policies: {power_fault: {severity_threshold: 0.7, escalation_chain: [{action: alert_ground}]}}}
timeline:
  - {at: 3s, dry_run: true, on: n2}
  - {at: 13s, for: 10s, pause: leader}
  - {at: 26s, for: 10s, pause: leader}
  - {at: 40s, dry_run: false, on: leader}
  - {at: 42s, stop: leader}
  - {at: 52s, anomaly: {type: power_fault, severity: 0.75}, on: leader}
expect:
  - {at: 51s, state: {dry_run: "off"}, of: leader}
