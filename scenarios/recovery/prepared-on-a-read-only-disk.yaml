# All disks are read-only for a minute, so the ledger that tells of safe mode is not stored. The leader gives the action up
# once, prepares nothing more meanwhile, and enters safe mode as soon as the disks take the ledger.
version: 2
name: prepared-on-a-read-only-disk
description: recovery, an action that was never handed out costs no cooldown
tags: [recovery, cooldown, disk]
seeds: 1..20
duration: 150s
cluster: {nodes: 3, config: {poll_interval: 10s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 500ms}}
timeline:
  - {at: 50s, disk: read_only, of: all, for: 60s}
  - {at: 51s, health: {n1: {failed_components: 3}}}
expect:
  - {at: 109s, event: action_prepared, count: 1}
  - {by: 120s, target: modes, at_least: 1}
eventually: [faults_answered]
