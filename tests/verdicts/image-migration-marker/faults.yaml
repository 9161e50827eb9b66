# failure: service_runs.*the table is missing
version: 2
include: [scenario.yaml]
timeline:
  - {at: 500ms, pause: n1, for: 200ms}
  - {at: 2s, crash: n1, for: 1s}
