# failure: no_forbidden_event.*corrupt
version: 2
include: [scenario.yaml]
timeline:
  - {at: 200ms, pause: n1, for: 100ms}
  - {at: 2s, crash: n1, for: 500ms}
