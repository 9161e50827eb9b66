# failure: finally.*it has given up
# no explore: it needs a long outage
# tier: slow
version: 2
include: [scenario.yaml]
stretch: {at: 2s, by: 10m}
timeline:
  - {at: 2s, crash: backend, for: 8m}
