# failure: service_runs.*extra bonus
version: 2
include: [scenario.yaml]
timeline:
  - {at: 3s, crash: n1, for: 1s}
