# Two members, so the store says who leads: held is what is on the leader's own disk and in the
# store. Both crash, and stay away for longer than their records live. The one that comes back has
# the ledger from the store, if it did not lead.
version: 2
name: of-two
description: R16, where the store is the authority a new leader reads every voter's ledger
tags: [handover, cooldown, crash, authority]
seeds: 1..20
duration: 240s
cluster: {process: muster, nodes: 2, config: {authority: store, poll_interval: 5s, cooldowns: {safe_mode: 60s}}}
network: {latency: 1ms..5ms}
health:
  n1: [{at: 30s, failed_components: 2}]
  n2: [{at: 30s, failed_components: 2}]
targets: {modes: {runs: safe_mode, takes: 2s}}
timeline:
  - {at: 28s, for: 1ms, pause: leader}
  - {at: 28s, for: 1ms, pause: followers, as: heir}
  - {at: 29s, disk: read_only, on: heir}
  - {when: action_ended, then: 2s, crash: all}
  - {at: 70s, disk: good, on: heir}
  - {at: 71s, restart: heir}
expect:
  - {by: 110s, after: 71s, event: ledger_inherited, of: heir}
  - {at: 130s, target: modes, accepted: 1}
  - {by: 180s, target: modes, accepted: 2}
always: [history_held, one_terminal_record]
eventually: [intents_end]
