# Fails: linearizable. Rule: each client operation appears to take effect at one instant while it
# is open.
# Why: no order of the operations explains client read "k2" -> null (at 14.700 s)
# From muster fuzz, seed 1: nodes 2 -> 2, entries 2 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run t/linearizable-1.yaml --seed 1
version: 2
include: ../keys.yaml
name: keys-1-shrunk
description: linearizable
seeds: 1..4
lenient: true
must_reach: [linearizable, timeline]
finding:
  scenario: 'keys'
  property: 'linearizable'
  message: 'no order of the operations explains client read "k2" -> null'
  identity: 'stale read'
  reason: 'anomaly'
  architecture: x86-64
  format: 5
  search_runs: 10
  file: keys.yaml
duration: 11s
timeline:
  - {at: 7s, for: 200ms, crash: app}
recovery: true
