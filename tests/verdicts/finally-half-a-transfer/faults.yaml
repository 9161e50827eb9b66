# failure: finally.*balanced: the total is
version: 2
include: [scenario.yaml]
timeline:
  - {at: 500ms, pause: n1, for: 200ms}
  - {when: file.renamed, crash: n1, disk: cached, for: 1s}
