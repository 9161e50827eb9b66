# failure: recovery.*ready
# tier: default
version: 2
include: [scenario.yaml]
recovery: true
timeline:
  - {at: 1s, stop: n1, for: 500ms}
  - {at: 3s, crash: n1, for: 1s}
