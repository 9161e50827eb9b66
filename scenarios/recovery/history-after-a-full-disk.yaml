# The leader's disk is full while an action ends. Nothing else happens afterwards that would write history.
include: ../lease.inc.yaml
name: history-after-a-full-disk
description: R16, a record that the disk has refused is written once it works again
tags: [recovery, disk]
seeds: 1..10
duration: 180s
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 30s, for: 20s, disk: full, on: leader}
  - {at: 35s, trigger: safe_mode}
expect:
  - {by: 50s, event: history_durable, count: 0}
always: [history_saved]
