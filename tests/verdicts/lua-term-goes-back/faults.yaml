# failure: terms_grow.*term 1 follows
version: 2
include: [scenario.yaml]
timeline:
  - {at: 200ms, stop: n1, for: 100ms}
  - {when: file.truncated, crash: n1, disk: cached, for: 1s, optional: true}
