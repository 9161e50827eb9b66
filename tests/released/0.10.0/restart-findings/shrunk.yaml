# Fails: service_runs.
# Why: n1 died of SIGABRT; `restart` restarts it; its last error: Assertion `was_clean' failed.;
# if that is intended, write `may_abort: PATTERN` for this assertion (at 0.011 s)
# From muster fuzz, seed 2: nodes 1 -> 1, entries 3 -> 1.
# Rate: 6 of 6 fresh seeds fail.
# Again: muster run t/service_runs-2.yaml --seed 2
version: 2
include: ../restart.yaml
name: restart-2-shrunk
description: service_runs
seeds: 2..5
lenient: true
must_reach: [service_runs, timeline]
finding:
  scenario: 'restart'
  property: 'service_runs'
  message: 'n1 died of SIGABRT; `restart` restarts it; its last error: Assertion `was_clean'' failed.; if that is intended, write `may_abort: PATTERN` for this assertion'
  identity: 'journal.c:11: main: Assertion `was_clean'' failed.'
  reason: 'exited'
  detail: 'restarted'
  node: 'n1'
  quote: 'Assertion `was_clean'' failed.'
  wait_status: 6
  architecture: x86-64
  format: 5
  search_runs: 10
  file: restart.yaml
duration: 6s
fuzz: {until: 4s}
timeline:
  - {after: 1us, until: 3s, when: file.synced, of: n1, for: 10ms, crash: n1}  # at 0.001 s
recovery: true
