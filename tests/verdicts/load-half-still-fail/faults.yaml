# failure: recovery.*stays degraded
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 2s, crash: pool, for: 1s}
