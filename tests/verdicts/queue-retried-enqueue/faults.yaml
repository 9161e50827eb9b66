# failure: no_duplicate_items
version: 2
include: [scenario.yaml]
timeline:
  - {when: file.renamed, of: broker, reset: broker}
  - {at: 4s, crash: n1, for: 1s}
