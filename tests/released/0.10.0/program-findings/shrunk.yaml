# Fails: service_runs.
# Why: n1 exited with status 1 by itself; its last line: corrupt state (at 0.011 s)
# From muster fuzz, seed 2: nodes 1 -> 1, entries 3 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run t/service_runs-2.yaml --seed 2
version: 2
include: ../program.yaml
name: program-2-shrunk
description: service_runs
seeds: 2..5
lenient: true
must_reach: [service_runs, timeline]
finding:
  scenario: 'program'
  property: 'service_runs'
  message: 'n1 exited with status 1 by itself; its last line: corrupt state'
  reason: 'exited'
  node: 'n1'
  quote: 'corrupt state'
  wait_status: 256
  architecture: x86-64
  format: 5
  search_runs: 10
  file: program.yaml
duration: 6s
fuzz: {until: 4s}
timeline:
  - {after: 1us, until: 3s, when: file.synced, of: n1, for: 10ms, crash: n1}  # at 0.001 s
recovery: true
