# The target hangs at first and works ten seconds later. The first try of the intent times out, the
# second succeeds and heals.
version: 2
name: retry-after-hang
description: a try that timed out may be repeated
tags: [recovery, timeout, retry]
seeds: 1..20
duration: 120s
cluster:
  process: muster
  nodes: 3
  config: {poll_interval: 5s, recovery_actions: {cache_purge: {timeout: 10s, max_retries: 1}}}
health: {n1: [{at: 20s, retry: 60}]}
targets: {cache: {runs: cache_purge, heals: n1}}
timeline:
  - {at: 19s, for: 10s, target: cache, result: hang}
expect:
  - {target: cache, accepted: 2}
  - {event: action_started, count: 1}
  - {result: success, action: cache_purge, count: 1}
always: [one_terminal_record, history_kept]
eventually: [faults_answered, intents_end]
