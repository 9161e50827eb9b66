# Fails: service_runs.
# Why: client exited with status 255 by itself; its last line: the order is stored twice (at 1.086
# s)
# From muster fuzz, seed 1: nodes 2 -> 2, entries 2 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run t/service_runs-3.yaml --seed 1
version: 2
include: ../calls.yaml
name: calls-3-shrunk
description: service_runs
seeds: 1..4
lenient: true
must_reach: [service_runs, timeline]
finding:
  scenario: 'calls'
  property: 'service_runs'
  message: 'client exited with status 255 by itself; its last line: the order is stored twice'
  reason: 'exited'
  node: 'client'
  quote: 'the order is stored twice'
  wait_status: 65280
  architecture: x86-64
  format: 5
  search_runs: 10
  file: calls.yaml
duration: 4s
fuzz: {until: 2.666666667s}
timeline:
  # at 1.053 s
  - after: 50ms
    until: 2s
    when: net.sent
    of: client
    reset: client
    reply: closed
    port: 80
    calls: 'POST /items'
recovery: true
