# failure: finally.*the replica differs
# no explore: the primary, which must fail, has no files
version: 2
include: [scenario.yaml]
timeline:
  - {at: 200ms, pause: n1, for: 100ms}
  - {at: 1500ms, crash: primary, for: 2s}
