# failure: finally.*the mirror differs
# no explore: the load goes on after each crash
# tier: slow
version: 2
include: [scenario.yaml]
workload: {until: 5s}
timeline:
  - {at: 2s, crash: mirror, for: 4s}
