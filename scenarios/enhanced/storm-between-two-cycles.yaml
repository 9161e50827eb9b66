# The cycles are far apart. The first trigger comes before the second cycle, and all members fail before it, too.
version: 2
name: storm-between-two-cycles
description: the healthy members are counted when an action is about to start
seeds: 1..5
duration: 150s
include: policies.inc.yaml
cluster: {config: {blast_radius: {min_healthy_share: 51%}, poll_interval: 300s}}
health:
  n1: [{at: 50s, system: FAILED}]
  n2: [{at: 50s, system: FAILED}]
  n3: [{at: 50s, system: FAILED}]
targets: {power: {runs: reduce_power_load}, cache: {runs: cache_purge}}
timeline:
  - {at: 40s, trigger: cache_purge, on: leader}
  - {at: 120s, anomaly: {type: power_fault, severity: 0.75}, on: leader}
  - {at: 121s, trigger: reduce_power_load, on: follower}
expect:
  - {at: 45s, target: cache, accepted: 1}
  - {target: power, accepted: 0}
always: [storm_noticed]
