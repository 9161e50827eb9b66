# Fails: recovery. Rule: after the faults, nodes are ready, none is in a crash loop, and final
# reads and workload commands succeed.
# Why: waited 122 s after the last fault, and n2 is still in a crash loop: it died of signal 6
# (Aborted); its last error: Assertion `!IS("BUG", "assert a")' failed. (at 126.000 s)
# From muster fuzz, seed 1: nodes 2 -> 2, entries 2 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run known/recovery-1.yaml --seed 1
include: ../s.yaml
name: server-1-shrunk
description: recovery
seeds: 1..4
lenient: true
must_reach: [recovery, timeline]
finding:
  scenario: 'server'
  property: 'recovery'
  message: 'waited 122 s after the last fault, and n2 is still in a crash loop: it died of signal 6 (Aborted); its last error: Assertion `!IS("BUG", "assert a")'' failed.'
  architecture: x86-64
  format: 3
  search_runs: 10
  file: s.yaml
duration: 6s
fuzz: {until: 4s}
timeline:
  - {at: 3s, for: 100ms, crash: [n2]}
recovery: true
