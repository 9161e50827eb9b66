# An operator triggers by hand: on a follower an action that needs the lease, on the leader one
# that is not configured, and one twice in a row. All that is refused is refused with its reason.
version: 2
name: trigger-refused
description: a manual trigger is bound by the same rules, and told which
tags: [recovery, manual]
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s}}
targets: {modes: {runs: safe_mode}, cache: {runs: cache_purge}}
timeline:
  - {at: 30s, trigger: safe_mode, on: followers, reason: drill}
  - {at: 31s, trigger: restart_radio, on: leader, reason: drill}
  - {at: 32s, trigger: safe_mode, on: leader, reason: drill}
  - {at: 40s, trigger: safe_mode, on: leader, reason: drill again}
  - {at: 45s, trigger: cache_purge, on: all, reason: local}
expect:
  - {result: skipped_not_leader, action: safe_mode, count: 2}
  - {event: action_skipped, of: leader, count: 2}
  - {result: success, action: safe_mode, of: leader, count: 1}
  - {result: skipped_cooldown, action: safe_mode, of: leader, count: 1}
  - {target: modes, accepted: 1}
  - {target: cache, accepted: 3}
always: [one_terminal_record, effect_epoch, history_kept]
eventually: [intents_end]
