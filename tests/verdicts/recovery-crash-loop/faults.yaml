# failure: recovery.*crash loop
version: 2
include: [scenario.yaml]
recovery: true
timeline:
  - {at: 500ms, pause: n1, for: 200ms}
  - {when: file.written, crash: n1, disk: cached, for: 1s}
