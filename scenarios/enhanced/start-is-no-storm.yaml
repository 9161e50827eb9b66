# Who has just started has heard nobody yet. That is no storm, which only an operator could end.
version: 2
name: start-is-no-storm
description: the storm gate blocks in a storm, and not because a member has just started
seeds: 1..20
duration: 300s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, poll_interval: 10s, blast_radius: {}}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 60s, health: {n2: {failed_components: 2}}}
expect:
  - {target: modes, at_least: 1}
