# A process that is its own cluster dies after an action: its own disk is the majority.
version: 2
name: cooldown-survives-local-restart
description: R16, a process that is its own cluster keeps its cooldowns over a restart
tags: [handover, cooldown, local]
seeds: 1..20
duration: 150s
cluster:
  process: muster
  nodes: 1
  config: {coordinator: {type: local}, poll_interval: 5s, cooldowns: {safe_mode: 60s}}
health: {n1: [{at: 20s, failed_components: 2}]}
targets: {modes: {runs: safe_mode, takes: 2s}}
timeline:
  - {when: action_ended, then: 1s, for: 3s, crash: n1}
expect:
  - {event: ledger_inherited, at_least: 1}
  - {at: 80s, target: modes, accepted: 1}
  - {by: 100s, target: modes, accepted: 2}
always: [history_held, cooldown_kept]
eventually: [intents_end]
