# failure: service_runs.*the table is missing
version: 2
include: [scenario.yaml]
timeline:
  - {at: 2s, crash: db, for: 1s}
