# failure: recovery
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 3s, crash: auth, for: 2s}
