# A switchover and a shutdown each wait for an action of 20 s. The program runs until that has ended.
version: 2
name: program-runs-while-actions-drain
description: R17, a planned change stops the program last
tags: [duty, operator]
seeds: 1..20
duration: 100s
cluster: {nodes: 3, config: {while_leading: [scheduler], recovery_actions: {safe_mode: {timeout: 60s}}}}
targets: {things: {runs: default, takes: 20s}}
timeline:
  - {at: 1s, program: all, stops_in: 100ms}
  - {at: 30s, trigger: safe_mode}
  - {at: 31s, switchover: follower}
  - {at: 60s, trigger: cache_purge}
  - {at: 61s, stop: leader}
expect:
  - {after: 50s, by: 51s, event: program_term}
  - {after: 50s, by: 52s, event: program_up}
  - {after: 80s, by: 81s, event: program_term}
  - {after: 80s, by: 82s, event: program_up}
  - {event: program_up, count: 3}
always: [one_program, program_within_lease]
