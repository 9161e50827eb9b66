# n1 dies while the record of an action is on its way to the disk: the history ends in half a line. After
# the restart the fault is still there, the action runs again, and its record is a line of its own.
version: 2
name: torn-history
description: R16, what a crash has torn does not spoil what is written after it
tags: [recovery, disk, crash]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s, cooldowns: {cache_purge: 10s}}}
disk: {sync: 40ms..60ms}
health: {n1: [{at: 20s, retry: 60}]}
targets: {cache: {runs: cache_purge, takes: 1s}}
timeline:
  - {when: action_ended, of: n1, then: 10ms, for: 2s, crash: n1, disk: torn}
expect:
  - {event: history_durable, of: n1, at_least: 2}
always: [history_kept]
