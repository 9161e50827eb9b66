# failure: no_duplicate_items
version: 2
include: [scenario.yaml]
timeline:
  - {at: 250ms, every: 500ms, count: 7, crash: n1, for: 50ms}
