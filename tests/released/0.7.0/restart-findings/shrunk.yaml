# Fails: service_runs.
# Why: n1 died of SIGABRT; `restart` restarts it (at 6.000 s)
# From muster fuzz, seed 1: nodes 1 -> 1, entries 2 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run s/service_runs-2.yaml --seed 1
include: ../restart.yaml
name: restart-2-shrunk
description: service_runs
seeds: 1..4
lenient: true
must_reach: [service_runs, timeline]
finding:
  scenario: 'restart'
  property: 'service_runs'
  message: 'n1 died of SIGABRT; `restart` restarts it'
  architecture: x86-64
  format: 3
  search_runs: 10
  file: restart.yaml
duration: 6s
fuzz: {until: 4s}
timeline:
  # at 0.300 s
  - {until: 2.702819018s, when: printed, of: n1, then: 297.180982ms, for: 1s, crash: n1}
recovery: true
