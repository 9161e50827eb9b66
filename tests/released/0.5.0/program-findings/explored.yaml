# Found by muster explore: service_runs.
# n1 exited with status 1 by itself; its last line: corrupt state
version: 2
finding:
  scenario: 'program'
  property: 'service_runs'
  message: 'n1 exited with status 1 by itself; its last line: corrupt state'
  architecture: x86-64
duration: 6s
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
fuzz: {faults: [crash]}
recovery: true
seeds: 1
disk: {model: xfs}
timeline:
  - {when: file.created, of: n1, crash: n1, disk: torn, keeps: metadata, for: 100ms}
origin: {file: '../program.yaml', hash: '687af346'}
