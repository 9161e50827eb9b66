# failure: check.*invoice 1 was issued twice
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1500ms, crash: n1, for: 1s}
  - {at: 5s, pause: n1, for: 1s}
