# failure: recovery
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 4s, crash: log, for: 2s}
