# The first attempts of an action fail at the target. It is tried again, each attempt under a
# number of its own, so that a target which knows no repetition does nothing twice for one
# attempt; then the intent has its one end.
version: 2
name: every-attempt-has-a-number
description: R14, an effect is named by its intent and its attempt
tags: [recovery]
seeds: 1..20
duration: 70s
cluster: {nodes: 3, config: {poll_interval: 5s, recovery_actions: {cache_purge: {max_retries: 3}}}}
health: {n1: [{at: 30s, failures_1h: 60}]}
targets: {cache: {runs: cache_purge, result: fail, takes: 200ms, deduplicates: false}}
expect:
  - {target: cache, accepted: 4}
  - {result: failed, action: cache_purge, count: 1}
always: [effect_once, one_terminal_record]
eventually: [intents_end]
assumptions: {fencing_targets: true}  # it holds all the same
