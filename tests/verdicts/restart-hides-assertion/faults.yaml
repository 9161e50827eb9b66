# failure: service_runs.*restarts it; its last error: Assertion
version: 2
include: [scenario.yaml]
recovery: true
timeline:
  - {at: 200ms, pause: n1, for: 100ms}
  - {at: 1500ms, crash: n1, for: 1s}
