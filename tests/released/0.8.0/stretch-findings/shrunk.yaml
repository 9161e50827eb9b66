# Fails: service_runs.
# Why: client1 exited with status 111 by itself; its last line: the session has expired (at
# 302.932 s)
# From muster fuzz, seed 39: nodes 2 -> 2, entries 1 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run sstretch/service_runs-39.yaml --seed 39
include: ../stretch.yaml
name: stretch-39-shrunk
description: service_runs
seeds: 39..42
lenient: true
must_reach: [service_runs, timeline]
finding:
  scenario: 'stretch'
  property: 'service_runs'
  message: 'client1 exited with status 111 by itself; its last line: the session has expired'
  architecture: x86-64
  format: 3
  search_runs: 39
  file: stretch.yaml
duration: 20s
stretch: {at: 4.127s, by: 751s}
fuzz: {until: 13.333333334s}
timeline:
  - {at: 4s, for: 451s, crash: server1, disk: cached}
recovery: true
