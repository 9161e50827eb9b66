# One voter has hold_history off and another is down, so no majority can store the ledger. The leader says so at
# once, and acts when the second voter is back.
version: 2
name: too-few-hold-history
description: a fault is answered or its blocker is logged
tags: [settings, recovery]
seeds: 1..10
duration: 130s
cluster:
  nodes: 3
  config: {poll_interval: 1s}
  configs: {forgetful: {hold_history: false}}
health: {n3: [{at: 85s, failed_components: 2}]}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 22s, switchover: n3, optional: true}
  - {at: 26s, stop: n1}
  - {at: 27s, restart: n1, config: forgetful}
  - {at: 55s, crash: n2}
  - {at: 100s, restart: n2}
expect:
  - {after: 85s, by: 93s, result: skipped_no_quorum, action: safe_mode, at_least: 1}
  - {event: action_prepared, count: 1}
  - {target: modes, count: 1}
eventually: [faults_answered]
