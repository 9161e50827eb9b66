# The leader runs safe_mode for a follower, and later an operator triggers it for the healthy leader. No vote of the
# leader changes, and no new decision comes.
version: 2
name: safe-ends-on-a-healthy-member
description: no safe_mode action leaves a healthy leader in SAFE
tags: [recovery, cluster]
seeds: 1..5
duration: 150s
cluster:
  nodes: 3
  config: {poll_interval: 5s, cooldowns: {safe_mode: 20s}, recovery_actions: {safe_mode: {runs_on: leader}}}
targets: {modes: {runs: safe_mode, heals: subject}}
timeline:
  - {at: 40s, health: {follower: {failed_components: 2}}}
  - {at: 100s, trigger: safe_mode, on: leader}
expect:
  - {during: [35s, 100s], mode: PRIMARY, of: leader}
  - {after: 100s, by: 110s, mode: SAFE, of: leader}
  - {during: [115s, 150s], mode: PRIMARY, of: all}
