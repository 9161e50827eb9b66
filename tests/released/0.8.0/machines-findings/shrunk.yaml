# Fails: no_lost_items. Rule: a set or queue keeps every acknowledged item.
# Why: the final read by client lacks 1 of 12 acknowledged items, such as "item1x" (at 41.100 s)
# From muster fuzz, seed 1: nodes 7 -> 7, entries 2 -> 1.
# Rate: failure rate not measured in time; `muster shrink` measures it.
# Again: muster run smachines/no_lost_items-2.yaml --seed 1
include: ../machines.yaml
name: machines-2-shrunk
description: no_lost_items, a set or queue keeps every acknowledged item
seeds: 1..20
lenient: true
must_reach: [no_lost_items, timeline]
finding:
  scenario: 'machines'
  property: 'no_lost_items'
  message: 'the final read by client lacks 1 of 12 acknowledged items, such as "item1x"'
  identity: 'lost item'
  architecture: x86-64
  format: 3
  search_runs: 10
  file: machines.yaml
duration: 41s
timeline:
  - {at: 10s, for: 1s, crash: n1}
recovery: true
