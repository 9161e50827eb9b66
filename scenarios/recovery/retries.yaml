# The purge fails, and its intent has two more tries, at once. They all fail; that is one intent
# with one end, and one cooldown.
version: 2
name: retries
description: max_retries are further attempts of one intent
tags: [recovery, retry]
seeds: 1..20
duration: 120s
cluster:
  process: muster
  nodes: 3
  config: {poll_interval: 5s, recovery_actions: {cache_purge: {timeout: 5s, max_retries: 2}}}
health: {n1: [{at: 20s, retry: 60}]}
targets: {cache: {runs: cache_purge, result: fail}}
expect:
  - {target: cache, accepted: 3}
  - {event: action_started, count: 1}
  - {result: failed, action: cache_purge, count: 1}
always: [one_terminal_record, effect_once, history_kept]
eventually: [faults_answered, intents_end]
