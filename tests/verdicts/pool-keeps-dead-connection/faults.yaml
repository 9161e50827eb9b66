# failure: recovery
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 3s, crash: db, for: 2s}
