# Fails: no_lost_items. Rule: a set or queue keeps every acknowledged item.
# Why: the final read by client lacks 1 of 11 acknowledged items, such as "item1x" (at 44.400 s)
# From muster fuzz, seed 1: nodes 7 -> 7, entries 2 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run t/no_lost_items-3.yaml --seed 1
version: 2
include: ../machines.yaml
name: machines-3-shrunk
description: no_lost_items, a set or queue keeps every acknowledged item
seeds: 1..4
lenient: true
must_reach: [no_lost_items, timeline]
finding:
  scenario: 'machines'
  property: 'no_lost_items'
  message: 'the final read by client lacks 1 of 11 acknowledged items, such as "item1x"'
  identity: 'lost item'
  reason: 'lost_items'
  subject: '"item1x"'
  architecture: x86-64
  format: 5
  search_runs: 10
  file: machines.yaml
duration: 41s
timeline:
  - {at: 11s, for: 1s, crash: busiest}  # hits n1, daemon1
recovery: true
