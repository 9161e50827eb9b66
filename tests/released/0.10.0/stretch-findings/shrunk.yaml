# Fails: service_runs.
# Why: client1 exited with status 111 by itself; its last line: the session has expired (at
# 302.936 s)
# From muster fuzz, seed 85: nodes 2 -> 2, entries 1 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run t/service_runs-85.yaml --seed 85
version: 2
include: ../stretch.yaml
name: stretch-85-shrunk
description: service_runs
seeds: 85..88
lenient: true
must_reach: [service_runs, timeline]
finding:
  scenario: 'stretch'
  property: 'service_runs'
  message: 'client1 exited with status 111 by itself; its last line: the session has expired'
  reason: 'exited'
  node: 'client1'
  quote: 'the session has expired'
  wait_status: 28416
  architecture: x86-64
  format: 5
  search_runs: 50
  file: stretch.yaml
duration: 20s
stretch: {at: 3.066s, by: 621s}
fuzz: {until: 13.333333334s}
timeline:
  - {at: 3s, for: 321s, crash: server1, disk: cached}
recovery: true
