# n1 starts, reads that there is no ledger on its disk, and the sync after that fails. It has read it, so nothing is damaged: it
# must not count as if everything had just been done, for as long as it lives.
version: 2
name: disk-blinks-at-start
description: R16, a ledger that was read and is empty is none that everything has just been done in
seeds: 1..20
duration: 30m
cluster: {nodes: 3, config: {orchestrator: enhanced, poll_interval: 10s, cooldowns: {safe_mode: 60s}}}
targets: {modes: {runs: safe_mode, heals: n2}}
timeline:
  - {at: 50s, crash: n1}
  - {at: 50s, disk: error, of: n1, for: 11s}
  - {at: 60s, restart: n1}
  - {at: 100s, switchover: n1, optional: true}
  - {at: 110s, health: {n2: {failed_components: 2}}}
expect:
  - {target: modes, at_least: 1}
  - {result: skipped_rate_limit, action: safe_mode, count: 0}
