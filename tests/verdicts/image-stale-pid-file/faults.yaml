# failure: service_runs.*already running
version: 2
include: [scenario.yaml]
timeline:
  - {at: 2s, crash: n1, for: 1s}
