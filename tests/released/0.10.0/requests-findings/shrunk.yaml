# Fails: no_lost_items. Rule: a set or queue keeps every acknowledged item.
# Why: the final read by client lacks 17 of 17 acknowledged items, such as "item1x" (at 16.100 s)
# From muster fuzz, seed 1: nodes 2 -> 2, entries 2 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run t/no_lost_items-1.yaml --seed 1
version: 2
include: ../requests.yaml
name: requests-1-shrunk
description: no_lost_items, a set or queue keeps every acknowledged item
seeds: 1..4
lenient: true
must_reach: [no_lost_items, timeline]
finding:
  scenario: 'requests'
  property: 'no_lost_items'
  message: 'the final read by client lacks 17 of 17 acknowledged items, such as "item1x"'
  identity: 'lost item'
  reason: 'lost_items'
  subject: '"item1x"'
  architecture: x86-64
  format: 5
  search_runs: 10
  file: requests.yaml
duration: 11s
timeline:
  - {at: 7s, for: 200ms, crash: app}
recovery: true
