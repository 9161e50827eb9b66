# failure: finally.*order \d+ was lost
version: 2
include: [scenario.yaml]
timeline:
  - {at: 500ms, pause: shop, for: 200ms}
  - {at: 4s, crash: shop, for: 1s}
