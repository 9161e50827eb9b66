# failure: no_lost_items
version: 2
include: [scenario.yaml]
timeline:
  - {at: 500ms, pause: n1, for: 100ms}
  - {when: file.renamed, then: 100ms, crash: n1, for: 1s}
