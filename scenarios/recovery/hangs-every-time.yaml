# Every attempt of an action hangs at its target. Each is given up when its timeout is over, the
# next one follows, and after the last one the intent has an end: it does not block recovery for
# good.
version: 2
name: hangs-every-time
description: an intent has an end, even when each of its attempts hangs
tags: [recovery]
seeds: 1..20
duration: 80s
cluster:
  nodes: 3
  config:
    poll_interval: 5s
    recovery_actions: {cache_purge: {max_retries: 2, timeout: 5s}}
health: {n1: [{at: 30s, failures_1h: 60}]}
targets: {cache: {runs: cache_purge, result: hang}}
expect: [{target: cache, at_least: 1}]
always: [concurrency_kept]
eventually: [intents_end]
