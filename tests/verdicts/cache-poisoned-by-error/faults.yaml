# failure: recovery
# tier: slow
# no explore: auth, which must fail, has no files
version: 2
include: [scenario.yaml]
timeline:
  - {at: 3s, crash: auth, for: 2s}
