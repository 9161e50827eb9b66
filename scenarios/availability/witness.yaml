version: 2
name: witness
description: R12, a witness completes the majority but never leads, so the service always resumes
tags: [availability]
seeds: 1..10
duration: 150s
cluster:
  nodes: ${NODES:3}
  config: {while_leading: [scheduler]}
  configs: {witness: {witness: true, while_leading: null}}
timeline:
  - {at: 0s, crash: n3}
  - {at: 0s, restart: n3, config: witness}
  - {at: 40s, switchover: n3}
  - {at: 50s, for: 30s, crash: leader}
  - {at: 110s, crash: leader}
expect:
  - {event: campaign, of: n3, count: 0}
  - {event: handover_refused, count: 1}
  - {event: setting_differs, count: 0}
  - {after: 50s, by: 72s, event: program_started}
  - {after: 110s, by: 132s, event: program_started}
