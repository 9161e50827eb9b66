# Fails: service_runs.
# Why: n2 died of SIGABRT; `restart` restarts it (at 6.000 s)
# From muster fuzz, seed 1: nodes 2 -> 2, entries 2 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run known/service_runs-1.yaml --seed 1
include: ../s.yaml
name: server-1-shrunk
description: service_runs
seeds: 1..4
lenient: true
must_reach: [service_runs, timeline]
finding:
  scenario: 'server'
  property: 'service_runs'
  message: 'n2 died of SIGABRT; `restart` restarts it'
  architecture: x86-64
  format: 3
  search_runs: 10
  file: s.yaml
duration: 6s
fuzz: {until: 4s}
timeline:
  - {at: 3s, for: 100ms, crash: [n2]}
recovery: true
