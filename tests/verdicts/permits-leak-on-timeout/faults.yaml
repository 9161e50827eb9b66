# failure: recovery
# no explore: the outage must last for two scans
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 2s, crash: scanner, for: 5s}
