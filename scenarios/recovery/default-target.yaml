# One target runs what has none of its own: here everything but safe mode.
version: 2
name: default-target
description: a target that runs `default` runs every action without a target of its own
tags: [recovery]
duration: 60s
cluster: {process: muster, nodes: 3}
targets:
  others: {runs: default, takes: 2s}
  modes: {runs: safe_mode}
timeline:
  - {at: 25s, trigger: cache_purge, on: n2}
  - {at: 30s, trigger: circuit_restart, on: n2}
  - {at: 35s, trigger: safe_mode}
expect:
  - {target: others, accepted: 2}
  - {target: modes, accepted: 1}
  - {at: 26s, state: {running: cache_purge}, of: n2}
