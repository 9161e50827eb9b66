# failure: commands_succeed.*segment \d is missing
version: 2
include: [scenario.yaml]
timeline:
  - {at: 500ms, pause: n1, for: 200ms}
  - {when: file.created, path: segment-1.new, crash: n1, for: 1s}
