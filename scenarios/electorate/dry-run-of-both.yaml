# As ledger-of-both, with a dry run that n1 and n3 hold.
version: 2
name: dry-run-of-both
description: R16, who is elected by both electorates asks both what they hold of the ledger
seeds: 1..20
duration: 450s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n4], config: {orchestrator: enhanced, poll_interval: 5s, cooldowns: {safe_mode: 240s}}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode, takes: 2s}}
timeline:
  - {at: 5s, stop: n4}
  - {at: 7s, restart: n4, electorate: next}
  - {at: 20s, voter_init: n4, floor: 100, optional: true}
  - {at: 60s, switchover: n1, optional: true}
  - {at: 70s, stop: n2}
  - {at: 75s, dry_run: true, on: n1}
  - {at: 129s, health: {n1: {failed_components: 2}, n2: {failed_components: 2}, n4: {failed_components: 2}}}
  - {at: 95s, restart: n2, electorate: next}
  - {at: 100s, crash: n1}
  - {at: 101s, for: 25s, partition: [[n2, n4], [store]]}
  - {at: 102s, stop: n3}
  - {at: 104s, restart: n3, electorate: next}
  - {at: 126020ms, store: flushall}
expect:
  - {by: 90s, event: orders_held, of: n1, at_least: 1}
  - {target: modes, accepted: 0}
always: [dry_run_runs_nothing]
