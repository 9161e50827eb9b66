# failure: isolation.*(G0|G-single|G1b|lost write)
version: 2
include: [scenario.yaml]
timeline:
  - {whenever: file.renamed, crash: n1, disk: cached, for: 100ms}
