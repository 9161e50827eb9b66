# The leader is asked to stop while an action of the cluster runs. It lets it end, under its lease,
# records it, and only then releases: no action is left without an end by an upgrade.
version: 2
name: drain-before-stop
description: R12, a shutdown drains before it releases
tags: [recovery, shutdown]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s}}
health: {n2: [{at: 25s, components: {radio: FAILED, power: FAILED}}]}
targets: {modes: {runs: safe_mode, heals: n2, takes: 4s}}
timeline:
  - {when: target_started, stop: leader, as: old}
expect:
  - {result: success, action: safe_mode, of: old, count: 1}
  - {event: stopped, of: old, count: 1}
  - {target: modes, at_least: 1}
  - {by: 60s, after: 40s, leader: {not: old}}
always: [one_terminal_record, history_kept, no_late_effect]
eventually: [intents_end, leader_returns]
