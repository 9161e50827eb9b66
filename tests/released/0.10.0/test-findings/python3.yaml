# Fails: service_runs.
# Why: n1 exited with status 1; its last error: AssertionError: overdrawn (at 0.003 s)
# From python3, seed 2: nodes 1 -> 1, entries 4 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run test-findings/python3.yaml --seed 2
version: 2
name: python3-shrunk
description: service_runs
seeds: 2..5
lenient: true
must_reach: [service_runs, timeline]
finding:
  scenario: 'python3'
  property: 'service_runs'
  message: 'n1 exited with status 1; its last error: AssertionError: overdrawn'
  identity: 'AssertionError in <module> at race.py:17'
  reason: 'exited'
  node: 'n1'
  quote: 'AssertionError: overdrawn'
  wait_status: 256
  architecture: x86-64
  format: 5
  search_runs: 26
duration: 120s
cluster:
  process: command
  nodes: 1
  config: {run: ['python3', 'race.py'], test: true, directory: '..'}
timeline:
  - {at: 0s, stall: n1, place: 'withdraw+2 (race.py:9)', by: 100us}
