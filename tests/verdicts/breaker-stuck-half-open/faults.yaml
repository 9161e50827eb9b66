# failure: recovery
# no explore: the outage must last until the probe
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 2s, crash: db, for: 5s}
