# failure: one_vote.*a second vote
version: 2
include: [scenario.yaml]
timeline:
  - {at: 200ms, pause: n1, for: 100ms}
  - {at: 2s, crash: n1, for: 1s}
