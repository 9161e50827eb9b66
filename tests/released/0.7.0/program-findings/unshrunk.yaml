# Found by muster fuzz: service_runs
# n1 exited with status 1 by itself; its last line: corrupt state
include: ../program.yaml
name: program-2
seeds: 2
finding:
  scenario: 'program'
  property: 'service_runs'
  message: 'n1 exited with status 1 by itself; its last line: corrupt state'
  architecture: x86-64
  format: 3
  search_runs: 10
  file: program.yaml
duration: 6s
lenient: true
fuzz: {until: 4s}
recovery: true
timeline:
  - {at: 337ms, for: 2.081s, crash: n1}
  - {at: 4s, restart: all}
