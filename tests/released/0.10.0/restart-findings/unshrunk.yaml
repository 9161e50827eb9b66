# Found by muster fuzz: service_runs
# n1 died of SIGABRT; `restart` restarts it; its last error: Assertion `was_clean' failed.; if that is intended, write `may_abort: PATTERN` for this assertion
version: 2
include: ../restart.yaml
name: restart-2
seeds: 2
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
lenient: true
fuzz: {until: 4s}
recovery: true
timeline:
  - {after: 1us, until: 3.987499s, when: file.synced, of: n1, for: 12.501ms, crash: n1}
  - {after: 1us, until: 3.987499s, when: file.synced, of: n1, for: 12.501ms, crash: n1, nth: 3}
  - {at: 4s, restart: all}
