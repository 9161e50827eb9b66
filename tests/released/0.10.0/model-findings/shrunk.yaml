# Fails: one_leader. Rule: no two unpaused members believe at one instant that they lead.
# Why: n1 wakes up and goes on leading while n2 believes that it leads (at 2.509 s)
# From muster fuzz, seed 1: nodes 2 -> 2, entries 1 -> 1.
# Again: muster run t/one_leader-1.yaml --seed 1
version: 2
include: ../model.yaml
name: model-1-shrunk
description: one_leader, no two unpaused members believe at one instant that they lead
seeds: 1
lenient: true
finding:
  scenario: 'model'
  property: 'one_leader'
  message: 'n1 wakes up and goes on leading while n2 believes that it leads'
  reason: 'two_leaders'
  node: 'n1'
  subject: 'wakes up and goes on leading'
  search_runs: 100
  file: model.yaml
duration: 10s
timeline:
  - {at: 500ms, for: 2s, pause: leader}  # hits n1
