# Fails: service_runs.
# Why: client1 exited with status 111 by itself; its last line: the session has expired (at
# 302.945 s)
# From muster fuzz, seed 19: nodes 2 -> 2, entries 1 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run sstretch/service_runs-19.yaml --seed 19
include: ../stretch.yaml
name: stretch-19-shrunk
description: service_runs
seeds: 19..22
lenient: true
must_reach: [service_runs, timeline]
finding:
  scenario: 'stretch'
  property: 'service_runs'
  message: 'client1 exited with status 111 by itself; its last line: the session has expired'
  architecture: x86-64
  format: 4
  search_runs: 19
  file: stretch.yaml
duration: 20s
stretch: {at: 3.043s, by: 799s}
fuzz: {until: 13.333333334s}
timeline:
  - {at: 3s, for: 499s, crash: server1, disk: cached}
recovery: true
