# Found by muster fuzz: service_runs
# n1 exited with status 1 by itself; its last line: corrupt state
version: 2
name: program-1
seeds: 1
finding:
  scenario: 'program'
  property: 'service_runs'
  message: 'n1 exited with status 1 by itself; its last line: corrupt state'
  architecture: x86-64
  search_runs: 10
duration: 6s
lenient: true
fuzz: {faults: [crash], until: 4s}
cluster:
  process: command
  nodes: 1
  config:
    run: [sh, store.sh]
    env: {MODE: fast}
    files:
      /etc/store:
        text: |
          size = 1
    directory: '..'
recovery: true
timeline:
  - {at: 324ms, for: 2.153s, crash: n1}
  - {at: 4s, restart: all}
origin: {file: '../program.yaml', hash: '687af346'}
