# failure: recovery.*succeeds without faults
version: 2
include: [scenario.yaml]
timeline:
  - {at: 2s, crash: shop, for: 1s}
