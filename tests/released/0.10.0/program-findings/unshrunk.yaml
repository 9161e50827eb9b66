# Found by muster fuzz: service_runs
# n1 exited with status 1 by itself; its last line: corrupt state
version: 2
include: ../program.yaml
name: program-2
seeds: 2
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
lenient: true
fuzz: {until: 4s}
recovery: true
timeline:
  - {after: 1us, until: 3.987499s, when: file.synced, of: n1, for: 12.501ms, crash: n1}
  - {after: 1us, until: 3.987499s, when: file.synced, of: n1, for: 12.501ms, crash: n1, nth: 3}
  - {at: 4s, restart: all}
