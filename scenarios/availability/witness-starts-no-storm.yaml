version: 2
name: witness-starts-no-storm
description: a witness counts as healthy, so one failed host of two is recovered
tags: [availability]
seeds: 1..10
duration: 120s
cluster:
  config: {orchestrator: enhanced, blast_radius: {share: 34%}}
  configs: {witness: {witness: true}}
timeline:
  - {at: 0s, crash: n3}
  - {at: 0s, restart: n3, config: witness}
  - {at: 60s, health: {n2: {failed_components: 3}}}
expect:
  - {event: target_started, action: safe_mode, subject: n2}
  - {event: storm, count: 0}
