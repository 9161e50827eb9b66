# failure: linearizable
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1500ms, crash: n1, for: 100ms}
  - {at: 3s, pause: n1, for: 100ms}
