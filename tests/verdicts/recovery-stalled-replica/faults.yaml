# failure: recovery.*copies does not hold: nothing is copied
version: 2
include: [scenario.yaml]
recovery: true
timeline:
  - {at: 500ms, pause: n1, for: 200ms}
  - {at: 3s, crash: n1, for: 1s}
