# failure: recovery
# tier: slow
# no explore: there are no files
version: 2
include: [scenario.yaml]
timeline:
  - {at: 3s, crash: issuer, for: 3s}
