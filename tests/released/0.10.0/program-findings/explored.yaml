# Found by muster explore: service_runs
# n1 exited with status 1 by itself; its last line: corrupt state
version: 2
include: ../program.yaml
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
recovery: true
seeds: 1
disk: {model: xfs}
timeline:
  - {when: file.created, of: n1, crash: n1, disk: torn, keeps: metadata, for: 100ms}
